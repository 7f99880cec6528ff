// A death or a partner's notice, beside the records that may be the same person's.
import { useEffect, useState } from 'preact/hooks';
import type { ReplyOf } from '../call';
import { newFile, read, saveAs } from '../desk';
import type { DeathCandidate, IncomingNotice as Notice } from '../operations';
import { type Key, t, time, word } from '../words';
import { agencyName } from './agencies';
import { useAttempt } from './attempt';
import { Attributes } from './attributes';
import { labelOf, shown as valueText, typedIn, whose } from './catalogue';
import { Comparison } from './comparison';
import { TextEntry } from './form';
import { Heading } from './heading';
import { Trouble } from './trouble';
import { callWithVault } from './vault';
import { causeNames } from './why';

type Values = Record<string, string>;

export const partnerName = (partner: string) => `${agencyName(partner.split('.')[0])} (\u2066${partner}\u2069)`;
export const sourceOf = ({ partner }: Notice) => (partner ? t('notices.from', { partner: partnerName(partner) }) : t('notices.here'));
export const waitsAt = ({ waits_at: offices }: Notice) => t('notices.waits_at', { offices: offices.map(({ name }) => `\u2068${name}\u2069`).join(t('register.comma')) });
export const nameIn = (attributes: Values | null) => (attributes ? whose(attributes) : t('notices.erased'));

/** Why only the clerk's own judgement can link this record to the death. */
const doubtsOf = (one: DeathCandidate) => ([!one.match && (one.expired ? 'expired' : one.similar ? 'similar' : 'no_match'), one.by_name_only && 'by_name_only', one.sex_differs && 'sex_differs'].filter(Boolean) as string[]).map((doubt) => t(`notices.${doubt}` as Key)).join(' ');

/** `onDone` gets a sentence that says what has happened, or nothing. */
export function NoticeView({ id, onDone }: { id: number; onDone: (said?: string) => void }) {
  const [shown, setShown] = useState<ReplyOf<'notices show'>>();
  const [ticked, setTicked] = useState<number[]>([]);
  const [search, setSearch] = useState('');
  const [asked, setAsked] = useState<'confirm' | 'undo'>();
  const { busy, error, attempt } = useAttempt();
  const load = () => attempt(async () => setShown(await callWithVault('notices show', { notice: id, search: search.trim() })));
  useEffect(() => void load(), []);
  if (!shown) return error ? <Trouble error={error} /> : null;

  const { attributes, records, record_type: type, state } = shown;
  const isValid = ['new', 'corrected', 'replaced'].includes(state) && !!attributes;
  const chosen = records.filter((one) => ticked.includes(one.attestation_number));
  const decide = () =>
    attempt(async () => {
      if (asked === 'confirm') {
        const attestation = chosen.map((one) => one.attestation_number);
        await callWithVault('notices confirm', { notice: id, attestation, by_hand: state === 'replaced' || chosen.some(doubtsOf), yes: true });
        return onDone(t('notices.confirmed'));
      }
      const done = await callWithVault('notices undo', { notice: id, yes: true });
      const said = t(done.still_suspended.length > 0 ? 'notices.undone_in_part' : 'notices.undone');
      onDone(done.causes ? `${said} ${t('cause.all', { causes: causeNames(done.causes) })}` : said);
    });
  const save = () =>
    attempt(async () => {
      const out = newFile('txt');
      await callWithVault('notices show', { notice: id, out });
      saveAs(await read(out), `notice-${id}.presentation`);
    });
  const button = (label: Key, onClick: () => void, look = 'quiet', disabled = false) => (
    <button type="button" class={look} disabled={busy || disabled} onClick={onClick}>
      {t(label)}
    </button>
  );
  if (asked) {
    return (
      <section aria-busy={busy}>
        <Heading of={asked}>{t(`notices.${asked}_question`)}</Heading>
        <ul>
          {(asked === 'confirm' ? chosen : records.filter((one) => one.marked)).map((one) => (
            <li key={one.attestation_number}>
              <bdi>{nameIn(one.expired ? null : one.attributes)}</bdi> · {word('type', one.record_type)} · <bdi class="breakable">{one.number}</bdi>{' '}
              {asked === 'confirm' && doubtsOf(one) && <strong class="mistake">{doubtsOf(one)}</strong>}
            </li>
          ))}
        </ul>
        <p>{t(`notices.${asked}_means`)}</p>
        {error && <Trouble error={error} />}
        <div class="choices">
          {button(`notices.${asked}_yes`, decide, '')}
          {button('records.back', () => setAsked(undefined))}
        </div>
      </section>
    );
  }
  return (
    <div aria-busy={busy}>
      <section>
        <p class="caption">{word('type', type)}</p>
        <Heading of={id} dir="auto">
          {nameIn(attributes)}
        </Heading>
        <p>
          {attributes?.death_date && `${labelOf('death_date')}: ${valueText(type, 'death_date', attributes.death_date)} · `}
          <bdi>{sourceOf(shown)}</bdi> · {time(shown.time)}
        </p>
        {state !== 'new' && <p class="notice">{word('notices', `state_${state}`)}</p>}
        {shown.waits_at.length > 0 && <p>{waitsAt(shown)}</p>}
        {!shown.followed && <p class="notice">{t('notices.not_followed')}</p>}
        {attributes && (
          <details open={records.length === 0}>
            <summary>{t('records.values')}</summary>
            <Attributes type={type} of={typedIn(type, attributes)} />
          </details>
        )}
        {shown.passport && (
          <p>
            {t('notices.passport')}: <bdi>{shown.passport}</bdi>
          </p>
        )}
      </section>
      {type === 'death' && (
        <section>
          <h2>{t('notices.records')}</h2>
          {isValid && <p>{t(records.length > 0 ? 'notices.compare' : 'notices.no_records')}</p>}
          {records.map((one) => (
            <div key={one.attestation_number} class="finding">
              <label class="ticks">
                {isValid && !one.marked && (
                  <input
                    type="checkbox"
                    checked={chosen.includes(one)}
                    onChange={(e) => setTicked([...ticked.filter((other) => other !== one.attestation_number), ...(e.currentTarget.checked ? [one.attestation_number] : [])])}
                  />
                )}{' '}
                <strong>
                  {word('type', one.record_type)} <bdi class="breakable">{one.number}</bdi>
                </strong>
                {one.suspended && ` · ${t(one.marked ? 'notices.marked' : 'records.status_suspended')}`}
              </label>
              {(one.match || one.similar || one.expired) && !one.marked && doubtsOf(one) && <p class="mistake">{doubtsOf(one)}</p>}
              {attributes && !one.expired && (
                <Comparison sides={[{ title: t('notices.in_death'), type, attributes }, { title: t('notices.in_record'), type: one.record_type, attributes: one.attributes }]} />
              )}
            </div>
          ))}
          {shown.more && <p class="notice">{t('notices.narrow')}</p>}
          {isValid && (
            <form onSubmit={(event) => (event.preventDefault(), load())}>
              <TextEntry id="search" label={t('records.search')} value={search} onValue={setSearch} />
              <button class="quiet">{t('notices.search')}</button>
            </form>
          )}
        </section>
      )}
      {error && <Trouble error={error} />}
      <div class="choices">
        {isValid && records.some((one) => !one.marked) && button('notices.confirm', () => setAsked('confirm'), '', chosen.length === 0)}
        {records.some((one) => one.marked) && button('notices.undo', () => setAsked('undo'))}
        {shown.waits && button('notices.dismiss', () => attempt(() => callWithVault('notices dismiss', { notice: id }).then(() => onDone(t('notices.dismissed')))))}
        {shown.partner && attributes && button('notices.save', save)}
        {button('records.back', () => onDone())}
      </div>
    </div>
  );
}
