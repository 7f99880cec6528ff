// Records that were changed without this vault, until a clerk confirms or undoes that. They are named by their numbers alone.
import { useState } from 'preact/hooks';
import type { UndecidedRecord } from '../operations';
import { type Key, t, word } from '../words';
import { Action } from './actions';
import { useAttempt } from './attempt';
import { goTo } from './page_request';
import { Trouble } from './trouble';
import { callWithVault } from './vault';

type Choice = 'revoke' | 'erase' | 'reissue' | 'reinstate' | 'suspend';

// The last one undoes the change.
const CHOICES: Record<string, Choice[]> = {
  'ended as a duplicate': ['revoke', 'erase', 'reissue'],
  revoked: ['revoke', 'erase', 'reissue'],
  reinstated: ['reinstate', 'suspend'],
  replaced: ['reissue', 'revoke'],
  'replaced, then revoked': ['revoke', 'erase', 'reissue'],
};
// The ledger shows an adoption like any correction, or like a revocation if it was unlinked.
const MAY_BE_ADOPTION = ['revoked', 'replaced', 'replaced, then revoked'];
const MOST_SHOWN = 20;

function Item({ record, onDecided }: { record: UndecidedRecord; onDecided: () => void }) {
  const [chosen, setChosen] = useState<Choice>();
  const { busy, error, attempt } = useAttempt();
  const decide = () =>
    attempt(async () => {
      await callWithVault(`records ${chosen!}`, { attestation: [record.attestation_number], yes: true });
      onDecided();
    });
  return (
    <li aria-busy={busy}>
      <p>
        <strong>
          {word('type', record.record_type)} ·{' '}
          <bdi dir="ltr" class="breakable">
            {record.number_as_registered}
          </bdi>
        </strong>
      </p>
      <p>{t(`undecided.${record.change.replace(/\W+/g, '_')}` as Key)}</p>
      {error && <Trouble error={error} />}
      {chosen && <p role="status">{t(chosen === 'reissue' ? 'undecided.reissue_what' : (`records.${chosen}_what` as Key))}</p>}
      <div class="choices">
        {chosen ? (
          <>
            <button type="button" class="danger" disabled={busy} onClick={decide}>
              {t(`records.${chosen}_yes` as Key)}
            </button>
            <button type="button" class="quiet" onClick={() => setChosen(undefined)}>
              {t('records.back')}
            </button>
          </>
        ) : (
          CHOICES[record.change].map((choice, at, all) => (
            <button type="button" key={choice} class="quiet" onClick={() => setChosen(choice)}>
              {record.change.startsWith('replaced') ? word('records', choice) : t(at + 1 < all.length ? 'undecided.yes' : 'undecided.no', { act: word('records', choice) })}
            </button>
          ))
        )}
        {!chosen && MAY_BE_ADOPTION.includes(record.change) && <Action label={t('undecided.adoption')} onClick={() => goTo(`records/${record.attestation_number}/correct/adoption`)} />}
      </div>
    </li>
  );
}

export function Undecided({ records, onDecided }: { records: UndecidedRecord[]; onDecided: () => void }) {
  return (
    <section class="task" aria-label={t('act.hold')}>
      <h2>{t('act.hold')}</h2>
      <p class="trouble" role="status">
        {t('undecided.why')}
      </p>
      <ul>
        {records.slice(0, MOST_SHOWN).map((record) => (
          <Item key={record.attestation_number} record={record} onDecided={onDecided} />
        ))}
      </ul>
    </section>
  );
}
