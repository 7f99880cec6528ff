import { useEffect, useState } from 'preact/hooks';
import { call } from '../call';
import { type About, run } from '../desk';
import type { RequestView } from '../operations';
import { useAttempt } from '../parts/attempt';
import { Attributes } from '../parts/attributes';
import { labelOf, whose } from '../parts/catalogue';
import { Differences } from '../parts/differences';
import { type Finished, finishRequest, SayFinished } from '../parts/finish';
import { Folded } from '../parts/folded';
import { PassphrasePart } from '../parts/passphrase_part';
import { Trouble } from '../parts/trouble';
import { settingsIn } from '../parts/unfinished';
import { causeNames, MOST_CHARACTERS, optionsOf, SayWhy } from '../parts/why';
import { type Key, number, readableName, t, time, word } from '../words';
import { objectionsIn } from '../parts/cases';

/** A text that changes when a request comes, goes or is approved. */
const stateOf = (requests: Pick<RequestView, 'request' | 'approver'>[] = []) => requests.map(({ request, approver }) => `${request} ${approver}`).join();

const STAFF_CHANGES: Record<string, Key> = { add_clerk: 'staff.add', move_clerk: 'staff.move', set_passphrase: 'staff.reset' };

/** A row of a table, as the request has it: "PENA<CRUZ, ANA, 2024-01-12; birth_place: Quito → Ibarra". */
const readable = (line: string) =>
  line.replace(/[A-Z]+(<+[A-Z]+)+/g, (name) => readableName(name)).replace(/; ([a-z][a-z0-9_]+)(?=: |;|$)/g, (_, name) => `; ${labelOf(name)}`);

/** Some lines of a request are no rows, but say how it is to be done. */
function inWords(line: string): string {
  const [, name, value] = /^([a-z_ ]+)(?:=|: )(.*)$/.exec(line) ?? [];
  if (name === 'clerk' || name === 'office') return `${t(name === 'clerk' ? 'staff.name' : 'records.office')}: \u2068${value}\u2069`;
  if (name === 'keep_years') return t('new.years', { years: value });
  if (name === 'lifts' || name === 'remains') return t(`cause.${name}`, { causes: causeNames(value.split(', ')) });
  if (name === 'the survivor will be suspended for') return t('cause.survivor', { causes: causeNames(value.split(', ')) });
  if (name === 'rows that are attested as revoked') return t('register.as_revoked', { count: value });
  if (name) return `${name === 'restore' ? t('undo.restored') : word('act', name)}: ${readable(value)}`;
  return line === 'restricted' ? t('records.restrict') : readable(line).replace(/^publication(?= \d)/, t('undo.title'));
}

function NewRecord({ record: { record_type: type, attributes } }: { record: RequestView['new_records'][number] }) {
  return (
    <>
      <p>{word('type', type)}</p>
      <Attributes type={type} of={attributes} />
    </>
  );
}

const OVERRIDES = 'overrides: ';

function What({ asked: { act, carries_out, records, more_records, shown: lines, new_records, unlinked } }: { asked: RequestView }) {
  const shown = lines.filter((line) => !line.startsWith(OVERRIDES));
  const overrides = [...new Set(lines.filter((line) => line.startsWith(OVERRIDES)))];
  const corrected = act === 'correct' && carries_out && records[0];
  return (
    <>
      <ul class="rows">
        {records.map((record) => (
          <li key={record.id}>
            <bdi>
              <strong>{whose(record.attributes)}</strong>
            </bdi>{' '}
            · {word('type', record.record_type)} · <bdi>{record.number}</bdi>
          </li>
        ))}
        {more_records > 0 && <li>{t('approvals.more', { count: number(more_records) })}</li>}
        {!corrected &&
          shown.filter((line) => new_records.length !== 1 || !line.startsWith('+ ')).map((line, i) => (
            <li key={`shown ${i}`}>
              <bdi>{inWords(line)}</bdi>
            </li>
          ))}
      </ul>
      {new_records.length === 1 && <NewRecord record={new_records[0]} />}
      {new_records.length > 1 && <Folded summary={t('approvals.all_values')} content={() => new_records.map((record, i) => <Folded key={i} summary={<bdi>{whose(record.attributes)}</bdi>} content={() => <NewRecord record={record} />} />)} />}
      {corrected && <Differences type={corrected.record_type} before={corrected.attributes} after={{ ...corrected.attributes, ...settingsIn(shown) }} />}
      {overrides.map((line) => (
        <p key={line} class="notice">
          <strong>{t('act.override')}:</strong> {objectionsIn(line.slice(OVERRIDES.length))}
        </p>
      ))}
      {unlinked && <p class="notice">{t('records.unlinked')}</p>}
    </>
  );
}

type Decision = 'approve' | 'reject' | 'finish';

interface OneProps {
  asked: RequestView;
  isOwn: boolean;
  busy: boolean;
  onDecide: (decision: Decision, reason?: string) => void;
}
function One({ asked, isOwn, busy, onDecide }: OneProps) {
  const [reason, setReason] = useState('');
  const ofStaff = STAFF_CHANGES[asked.act];
  const counts = Object.entries(asked.counts).map(([act, count]) => `${word('act', act)}: ${number(count)}`);
  const isFinal = asked.carries_out && ['revoke', 'erase'].includes(asked.act);
  const staysSuspended = asked.carries_out && asked.shown.some((line) => line.startsWith('remains: '));
  const waits = !asked.approver || asked.carries_out; // then carrying it out has failed
  return (
    <section class="request">
      <h2>{ofStaff ? t(ofStaff) : counts.join(' · ')}</h2>
      <p class="hint">
        {t('approvals.request', { number: asked.request })} · <bdi>{asked.clerk}</bdi> · {time(asked.time)}
      </p>
      <What asked={asked} />
      <SayWhy ground={asked.ground} reason={asked.reason} />
      {!waits && <p>{t(asked.may_finish ? 'approvals.yours_approved' : 'approvals.approved', { approver: asked.approver, clerk: asked.clerk })}</p>}
      {waits && (isOwn || !staysSuspended) && <p>{t(isOwn ? 'approvals.own' : ofStaff ? 'approvals.staff' : asked.carries_out ? (`records.${asked.act}_what` as Key) : 'approvals.once')}</p>}
      {!isOwn && (
        <div class="stack">
          <label for={`reason-${asked.request}`}>{t('approvals.reason')}</label>
          <textarea id={`reason-${asked.request}`} rows={2} maxLength={MOST_CHARACTERS} dir="auto" value={reason} onInput={(e) => setReason(e.currentTarget.value)} />
        </div>
      )}
      <div class="choices">
        {!waits && asked.may_finish && (
          <button type="button" disabled={busy} onClick={() => onDecide('finish')}>
            {t('approvals.finish')}
          </button>
        )}
        {waits && !isOwn && (
          <button type="button" class={isFinal ? 'danger' : undefined} disabled={busy} onClick={() => onDecide('approve')}>
            {t(asked.carries_out ? 'approvals.carry_out' : 'approvals.approve')}
          </button>
        )}
        <button type="button" class="quiet" disabled={busy} onClick={() => onDecide('reject', reason)}>
          {t(isOwn ? 'approvals.take_back' : 'approvals.reject')}
        </button>
      </div>
    </section>
  );
}

export function Approvals({ about }: { about: About }) {
  const [requests, setRequests] = useState<RequestView[]>();
  const [said, setSaid] = useState('');
  const [finished, setFinished] = useState<Finished>();
  const [part, setPart] = useState<{ name: string; part: string }>();
  const { busy, error, attempt } = useAttempt();
  const load = async () => setRequests((await call('clerk requests', {})).requests);
  useEffect(() => void attempt(load), []);
  // Others decide meanwhile. A timer would keep the session of a clerk who has left.
  useEffect(() => {
    // The requests show records, and each view is logged. So they are loaded again only if they have changed.
    const refresh = async () => stateOf((await call('tasks summary', {})).requests) === stateOf(requests) || load();
    const look = () => void refresh().catch(() => {}); // the next decision says what is wrong
    addEventListener('focus', look);
    return () => removeEventListener('focus', look);
  }, [requests]);
  const send = async ({ request, act, shown, carries_out }: RequestView, decision: Decision, reason?: string) => {
    if (decision === 'finish') return setFinished(await finishRequest(request, act === 'print'));
    if (decision === 'reject') {
      await run({ command: 'clerk reject', words: [String(request)], options: optionsOf({ reason }) });
    } else {
      const { second_part } = await call('clerk approve', { request, yes: true });
      if (second_part) setPart({ name: shown[0].replace('clerk: ', ''), part: second_part });
    }
    setSaid(t(decision === 'reject' ? 'approvals.rejected' : carries_out ? 'approvals.done' : 'approvals.given', { number: request }));
  };
  const decide = (asked: RequestView, decision: Decision, reason?: string) =>
    attempt(async () => {
      setSaid('');
      setFinished(undefined);
      setPart(undefined);
      await send(asked, decision, reason).finally(load);
    });
  return (
    <div aria-busy={busy}>
      <section>
        <h1>{t('approvals.title')}</h1>
        <p role="status">{said}</p>
        {part && <PassphrasePart which="second" {...part} />}
        {requests?.length === 0 && <p>{t('approvals.none')}</p>}
        <button type="button" class="quiet" disabled={busy} onClick={() => attempt(load)}>
          {t('approvals.refresh')}
        </button>
      </section>
      {error && <Trouble error={error} />}
      {finished && <SayFinished finished={finished} />}
      {requests?.map((asked) => (
        <One key={asked.request} asked={asked} isOwn={asked.clerk === about.user?.name} busy={busy} onDecide={(decision, reason) => decide(asked, decision, reason)} />
      ))}
    </div>
  );
}
