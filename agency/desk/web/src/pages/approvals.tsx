import { useEffect, useState } from 'preact/hooks';
import { type About, run } from '../desk';
import { useAttempt } from '../parts/attempt';
import { labelOf, whose } from '../parts/catalogue';
import { Differences } from '../parts/differences';
import { Trouble } from '../parts/trouble';
import { SayWhy } from '../parts/why';
import { type Key, number, readableName, t, time, word } from '../words';

/** As `clerk requests` gives it. */
interface Request {
  request: number;
  time: string;
  clerk: string;
  act: string;
  counts: Record<string, number>;
  ground: string;
  reason: string;
  records: { id: number; record_type: string; number: string; attributes: Record<string, string> }[];
  more_records: number;
  shown: string[];
  carries_out: boolean;
  approver: string;
}

/** Of a correction: "birth_place=Quito". */
const settingsIn = (shown: string[]) => Object.fromEntries(shown.map((one) => [one.slice(0, one.indexOf('=')), one.slice(one.indexOf('=') + 1)]));

/** A row of a table, as the request has it: "PENA<CRUZ, ANA, 2024-01-12; birth_place: Quito → Ibarra". */
const readable = (line: string) =>
  line.replace(/[A-Z]+(<+[A-Z]+)+/g, (name) => readableName(name)).replace(/; ([a-z][a-z0-9_]+)(?=: |;|$)/g, (_, name) => `; ${labelOf(name)}`);

function What({ asked: { act, carries_out, records, more_records, shown } }: { asked: Request }) {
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
          shown.map((line, i) => (
            <li key={`shown ${i}`}>
              <bdi>{readable(line)}</bdi>
            </li>
          ))}
      </ul>
      {corrected && <Differences type={corrected.record_type} before={corrected.attributes} after={{ ...corrected.attributes, ...settingsIn(shown) }} />}
    </>
  );
}

interface OneProps {
  asked: Request;
  isOwn: boolean;
  busy: boolean;
  onDecide: (decision: 'approve' | 'reject') => void;
}
function One({ asked, isOwn, busy, onDecide }: OneProps) {
  const counts = Object.entries(asked.counts).map(([act, count]) => `${word('act', act)}: ${number(count)}`);
  const isFinal = asked.carries_out && ['revoke', 'erase'].includes(asked.act);
  const waits = !asked.approver || asked.carries_out; // then carrying it out has failed
  return (
    <section class="request">
      <h2>{counts.join(' · ')}</h2>
      <p class="hint">
        {t('approvals.request', { number: asked.request })} · <bdi>{asked.clerk}</bdi> · {time(asked.time)}
      </p>
      <What asked={asked} />
      <SayWhy ground={asked.ground} reason={asked.reason} />
      {!waits && <p>{t('approvals.approved', { approver: asked.approver, clerk: asked.clerk })}</p>}
      {waits && <p>{t(isOwn ? 'approvals.own' : asked.carries_out ? (`records.${asked.act}_what` as Key) : 'approvals.once')}</p>}
      <div class="choices">
        {waits && !isOwn && (
          <button type="button" class={isFinal ? 'danger' : undefined} disabled={busy} onClick={() => onDecide('approve')}>
            {t(asked.carries_out ? 'approvals.carry_out' : 'approvals.approve')}
          </button>
        )}
        <button type="button" class="quiet" disabled={busy} onClick={() => onDecide('reject')}>
          {t(isOwn ? 'approvals.take_back' : 'approvals.reject')}
        </button>
      </div>
    </section>
  );
}

export function Approvals({ about }: { about: About }) {
  const [requests, setRequests] = useState<Request[]>();
  const [said, setSaid] = useState('');
  const { busy, error, attempt } = useAttempt();
  const load = async () => setRequests((await run({ command: 'clerk requests' })).objects[0].requests);
  // Others decide meanwhile. A timer would keep the session of a clerk who has left.
  useEffect(() => {
    const look = () => void load().catch(() => {}); // the next decision says what is wrong
    void attempt(load);
    addEventListener('focus', look);
    return () => removeEventListener('focus', look);
  }, []);
  const decide = (asked: Request, decision: 'approve' | 'reject') =>
    attempt(async () => {
      setSaid('');
      const options = decision === 'approve' ? { yes: true } : undefined;
      await run({ command: `clerk ${decision}`, words: [String(asked.request)], options }).finally(load);
      setSaid(t(decision === 'reject' ? 'approvals.rejected' : asked.carries_out ? 'approvals.done' : 'approvals.given', { number: asked.request }));
    });
  return (
    <div aria-busy={busy}>
      <section>
        <h1>{t('approvals.title')}</h1>
        <p role="status">{said}</p>
        {requests?.length === 0 && <p>{t('approvals.none')}</p>}
        <button type="button" class="quiet" disabled={busy} onClick={() => attempt(load)}>
          {t('approvals.refresh')}
        </button>
      </section>
      {error && <Trouble error={error} />}
      {requests?.map((asked) => (
        <One key={asked.request} asked={asked} isOwn={asked.clerk === about.user?.name} busy={busy} onDecide={(decision) => decide(asked, decision)} />
      ))}
    </div>
  );
}
