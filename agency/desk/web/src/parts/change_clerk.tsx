// A supervisor adds, moves, resets or removes one clerk.
import { useEffect, useState } from 'preact/hooks';
import { call } from '../call';
import type { DeskError, OfficeName } from '../desk';
import type { Operations } from '../operations';
import { t } from '../words';
import { useAttempt } from './attempt';
import { ChoiceEntry, TextEntry } from './form';
import { Heading } from './heading';
import { PassphrasePart } from './passphrase_part';
import { officeChoices } from './choices';
import { Trouble } from './trouble';

export interface Change {
  change: 'add' | 'move' | 'reset' | 'remove';
  name: string;
  office: string; // its code
}

/** `own` is the supervisor's office; without one, they supervise the whole agency. */
export function ChangeClerk({ asked: { change, ...first }, own, onBack }: { asked: Change; own?: OfficeName; onBack: () => void }) {
  const [name, setName] = useState(first.name);
  const [to, setTo] = useState(first.office);
  const [offices, setOffices] = useState<OfficeName[]>();
  const [done, setDone] = useState<Operations['clerk manage']['reply']>();
  const { busy, error, attempt } = useAttempt();
  const hasOffice = change === 'add' || change === 'move';
  useEffect(() => void (hasOffice && attempt(async () => setOffices((await call('records offices', { own: true })).offices))), []);
  const submit = () =>
    attempt(async () => {
      if (!name.trim()) throw new Error(t('field.missing_value'));
      const request = { change, name: name.trim(), ...(hasOffice && to && { to }) };
      setDone(await call('clerk manage', request).catch((e: DeskError) => Promise.reject(e.code === 'INVALID_ARGUMENT' ? new Error(t('staff.bad_name')) : e)));
    });
  return (
    <section aria-busy={busy}>
      <Heading of={!!done && !done.first_part}>
        {t(`staff.${change}`)}
        {first.name && `: \u2068${first.name}\u2069`}
      </Heading>
      {error && <Trouble error={error} />}
      <p role="status">{done && (done.request ? t('staff.asked', { number: done.request }) : t('staff.removed'))}</p>
      {done?.first_part && <PassphrasePart which="first" name={done.name} part={done.first_part} />}
      <form onSubmit={(event) => (event.preventDefault(), submit())}>
        {!done && (
          <>
            <p>{t(`staff.${change}_what`)}</p>
            {change === 'add' && <TextEntry id="clerk-name" label={t('staff.name')} value={name} onValue={setName} />}
            {offices && <ChoiceEntry id="clerk-office" label={t('records.office')} value={to} choices={officeChoices(offices, t('staff.agency')).slice(own ? 1 : 0)} onValue={setTo} />}
          </>
        )}
        <div class="choices">
          {!done && (
            <button class={change === 'remove' ? 'danger' : undefined} disabled={busy}>
              {t(change === 'remove' ? 'staff.remove_yes' : 'staff.ask')}
            </button>
          )}
          <button type="button" class="quiet" onClick={onBack}>
            {t('records.back')}
          </button>
        </div>
      </form>
    </section>
  );
}
