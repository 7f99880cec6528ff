import { useState } from 'preact/hooks';
import type { About } from '../desk';
import { agencyName } from '../parts/agencies';
import { Decision } from '../parts/decision';
import { isolated } from '../parts/ledger_words';
import { Banner } from '../parts/network_banner';
import { type Peer, type Seen, type Span, type Status, statusOf, useNetwork, useWitnesses } from '../parts/network_watch';
import { History, HistoryKey, msOf, stretchesOf, timeAt } from '../parts/node_history';
import { SelectField } from '../parts/select_field';
import { InEnglish, Trouble } from '../parts/trouble';
import { day, duration, type Key, number, t, time } from '../words';

const PERIODS_S = [600, 7200, 86_400];
// Other nodes are asked for their histories once a minute.
const STILL_LAGS_MS = 70_000;

function Facts({ own, status }: Seen) {
  const mine = status.certificates.filter(({ name }) => own === 'answers' || name === 'client');
  const [next] = mine.sort((a, b) => a.expires.localeCompare(b.expires));
  const more = status.failures_tolerable;
  return (
    <dl>
      {status.kind !== 'mirror' && (
        <div>
          <dt>{t('network.may_fail')}</dt>
          <dd>{more < 0 ? t('network.must_return', { count: number(-more) }) : t('network.of', { some: number(more), all: number(status.voters) })}</dd>
        </div>
      )}
      {status.voters >= 4 && (
        <div>
          <dt>{t('network.may_lie')}</dt>
          <dd>{t('network.of', { some: number(status.liars_tolerable), all: number(status.voters) })}</dd>
        </div>
      )}
      {next && (
        <div>
          <dt>{t('network.expires')}</dt>
          <dd>{t(`network.certificate.${next.name}` as Key, { node: isolated(status.node), day: day(next.expires.slice(0, 10)) })}</dd>
        </div>
      )}
    </dl>
  );
}

/** By the clock of the node that was asked. */
const nowAt = ({ history }: Status) => Math.max(...history.map(({ until }) => msOf(until)), 0) || Date.now();

/** The peers of which the newest word of some node is that they lag. */
function laggingIn(status: Status, histories: Span[][]): Peer[] {
  const since = nowAt(status) - STILL_LAGS_MS;
  const newest = (name: string) => histories.map((spans) => spans.filter(({ node }) => node === name).pop());
  return status.peers.filter(({ name, reachable }) => reachable && newest(name).some((span) => span?.condition === 'lagging' && msOf(span.until) > since));
}

// The sentence without what only programmers read.
const inShort = (problem: string) => problem.replace(/ \([^]*\)$/, '');

function Now({ node: { reachable, last_contact, problem, outdated }, lags }: { node: Peer; lags: boolean }) {
  return (
    <>
      {reachable ? t(lags ? 'history.lagging' : 'history.answering') : last_contact ? t('network.away_since', { time: time(last_contact) }) : t('network.away')}
      {outdated && <p class="hint">{t('network.outdated')}</p>}
      {!reachable && problem && <InEnglish text={inShort(problem)} folded />}
    </>
  );
}

function Nodes({ seen, agency: ours, histories, lagging }: { seen: Seen; agency: string; histories: Span[][]; lagging: Peer[] }) {
  const { status } = seen;
  const [chosen, setChosen] = useState(0);
  // Others take a node that hangs for reachable until their links to it end.
  const hangs = (peer: Peer) => seen.own === 'away' && peer.agency === ours && peer.kind === 'voter' && peer.reachable;
  const peers = status.peers.map((peer) => (hangs(peer) ? { ...peer, reachable: false, last_contact: null } : peer));
  const rows: Peer[] = [{ name: status.node, agency: seen.agency, kind: status.kind, reachable: true }, ...peers];
  rows.sort((a, b) => a.name.localeCompare(b.name));
  const until = nowAt(status);
  const known = until - Math.min(...histories.flat().map(({ from }) => msOf(from)), until);
  const seconds = chosen || (PERIODS_S.find((one) => one * 1000 >= known) ?? PERIODS_S[PERIODS_S.length - 1]);
  const period = { from: until - seconds * 1000, until };
  return (
    <section>
      <h2>{t('network.nodes')}</h2>
      <Facts {...seen} />
      <SelectField id="period" label={t('history.period')} value={String(seconds)} choices={PERIODS_S.map((one) => [String(one), duration(one)])} onChoose={(one) => setChosen(Number(one))} />
      <p class="hint">{t('history.covers', { from: timeAt(period.from), until: timeAt(until) })}</p>
      <HistoryKey />
      <table class="nodes stacked">
        <thead>
          <tr>
            <th scope="col">{t('network.node_and_agency')}</th>
            <th scope="col">{t('network.now')}</th>
            <th scope="col">{t('history.title')}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((node) => (
            <tr key={node.name} class={node.reachable ? undefined : 'away'}>
              <th scope="row">
                <span dir="auto">{agencyName(node.agency)}</span>{' '}
                <span class="hint">
                  <bdi>{node.name}</bdi> · {t(node.name === status.leader && node.reachable ? 'network.role.leader' : (`network.role.${node.kind.replace(' ', '_')}` as Key))}
                </span>
              </th>
              <td class="now">
                <Now node={node} lags={lagging.includes(node)} />
              </td>
              <td>
                <History node={node.name} stretches={stretchesOf(node.name, histories, period)} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** A fresh question to one's own node, and how long it took. */
function Connection() {
  const [answer, setAnswer] = useState('');
  const [error, setError] = useState<Error>();
  const test = async () => {
    setAnswer(t('network.testing'));
    setError(undefined);
    const start = performance.now();
    try {
      const { node } = await statusOf();
      setAnswer(t('network.has_answered', { node: isolated(node), time: number(Math.ceil(performance.now() - start)) }));
    } catch (e) {
      setAnswer('');
      setError(e as Error);
    }
  };
  return (
    <section>
      <h2>{t('network.connection')}</h2>
      <div class="row">
        <button type="button" onClick={test}>
          {t('network.test')}
        </button>
        <p role="status">{answer}</p>
      </div>
      {error && <Trouble error={error} />}
    </section>
  );
}

export function Network({ about: { agency, may_sign } }: { about: About }) {
  const found = useNetwork(agency);
  const seen = found instanceof Error ? undefined : found;
  const histories = [seen?.status.history ?? [], ...useWitnesses(seen?.status)];
  const lagging = seen ? laggingIn(seen.status, histories) : [];
  return (
    <>
      <Banner found={found} agency={agency} lagging={lagging} />
      {seen && <Nodes seen={seen} agency={agency} histories={histories} lagging={lagging} />}
      <Connection />
      <Decision maySign={may_sign} agency={agency} />
    </>
  );
}
