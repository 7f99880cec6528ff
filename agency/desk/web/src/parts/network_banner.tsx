// The state of the network in one banner, with what to do.
import { isAway } from '../desk';
import { hasWords, type Key, t } from '../words';
import { agencyInSentence, isolated, listOf } from './ledger_words';
import type { Peer, Seen } from './network_watch';
import { InEnglish, Trouble } from './trouble';

// The classes of a result.
const LOOKS = { good: 'verified', attention: 'attention', urgent: 'not_verified', unknown: 'nobody' };

interface State {
  level: keyof typeof LOOKS;
  headline: Key;
  advice: string[];
  technical?: string[];
}

// Reasons that call for the same.
const ADVICE: Record<string, string> = {
  no_head: 'behind',
  recovering: 'disk_unreadable',
  certificate_expired: 'certificate_expires',
  unknown_authority: 'certificate_refused',
  former_authority: 'certificate_refused',
  link_refused: 'certificate_refused',
  signing_stopped: 'evidence',
  witness_contradicts: 'evidence',
  client_certificate: 'certificate_expires',
  clients_wait: 'certificate_expires',
  wrong_clock: 'clock_differs',
};
// Another agency's node warns of its own disk and certificates, too. That is not for this operator.
const OF_ALL = ['no_quorum', 'voters_away', 'voter_behind', 'no_leader', 'evidence', 'witness_contradicts'];

const named = (peers: Peer[]) => ({
  nodes: listOf(peers.map(({ name }) => isolated(name))),
  agencies: listOf([...new Set(peers.map(({ agency }) => agencyInSentence(agency)))]),
});

function stateOf({ own, status }: Seen, agency: string, lagging: Peer[]): State {
  const warnings = status.warnings.filter(({ reason }) => own === 'answers' || OF_ALL.includes(reason));
  const away = status.peers.filter((peer) => !peer.reachable && peer.kind !== 'to come' && (own === 'answers' || peer.agency !== agency));
  const advice = warnings
    .filter(({ reason }) => reason !== 'voters_away' && (reason !== 'voter_behind' || lagging.length === 0))
    .map(({ reason }) => `advice.${ADVICE[reason] ?? reason}`)
    .map((key) => t(hasWords(key) ? key : 'advice.other'));
  if (own !== 'answers') advice.unshift(t('network.asked_another', { node: isolated(status.node) }));
  if (away.length > 0) advice.push(t('advice.away', named(away)));
  if (lagging.length > 0) advice.push(t('advice.lagging', named(lagging)));
  const state = (level: State['level'], headline: Key) => ({
    level,
    headline,
    advice: [...new Set(advice)],
    technical: warnings.map(({ what, remedy }) => `${what} ${remedy}`),
  });
  const warns = (reason: string) => warnings.some((warning) => warning.reason === reason);
  if (status.failures_tolerable < 0 || warns('no_leader')) return state('urgent', 'network.stands_still');
  if (own === 'away') return state('urgent', 'network.own_away');
  if (own === 'silent') return state('attention', 'network.own_silent');
  if (warnings.some(({ urgent }) => urgent)) return state('urgent', 'network.urgent');
  if (status.failures_tolerable === 0 && (warns('voters_away') || warns('voter_behind'))) return state('attention', 'network.no_reserve');
  if (advice.length > 0) return state('attention', 'network.needs_you');
  return { level: 'good', headline: 'network.well', advice: [t('advice.none')] };
}

function stateWithout(error?: Error): State {
  if (!error) return { level: 'unknown', headline: 'network.asking', advice: [] };
  if (!isAway(error)) return { level: 'urgent', headline: 'network.unknown', advice: [] };
  return { level: 'urgent', headline: 'network.nobody', advice: [t('advice.nobody')], technical: [error.message] };
}

/** `agency` is the operator's. */
export function Banner({ found, agency, lagging }: { found?: Seen | Error; agency: string; lagging: Peer[] }) {
  const { level, headline, advice, technical = [] } = !found || found instanceof Error ? stateWithout(found) : stateOf(found, agency, lagging);
  return (
    <section class={`result banner ${LOOKS[level]}`}>
      <div class="verdict" role="status">
        <h1>{t(headline)}</h1>
        {advice.map((text) => (
          <p key={text}>{text}</p>
        ))}
      </div>
      {found instanceof Error && !isAway(found) && <Trouble error={found} />}
      {technical.length > 0 && <InEnglish text={technical.join('\n')} folded />}
    </section>
  );
}
