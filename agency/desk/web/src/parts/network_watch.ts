// Asks the nodes how the network is, again and again, and never waits long for one of them.
import { useEffect, useState } from 'preact/hooks';
import { isAway, run } from '../desk';

const REFRESH_MS = 3000;
const NEXT_NODE_AFTER_MS = 250;
const TIMEOUT_S = '4';
const MOST_AT_ONCE = 4;
const WITNESSES = 4;
const WITNESSES_AGAIN_MS = 60_000;

export type Condition = 'answering' | 'leading' | 'lagging' | 'away';
export interface Span {
  node: string;
  condition: Condition;
  from: string;
  until: string;
}

export interface Peer {
  name: string;
  agency: string;
  kind: string;
  reachable: boolean;
  last_contact?: string | null;
  problem?: string;
  outdated?: boolean;
}

/** As `symbolon node status --history` gives it. */
export interface Status {
  node: string;
  kind: string;
  leader: string;
  voters: number;
  failures_tolerable: number;
  liars_tolerable: number;
  warnings: { urgent: boolean; reason: string; what: string; remedy: string }[];
  certificates: { name: string; expires: string }[];
  peers: Peer[];
  history: Span[];
}

/** What one node says of all: that of one's own agency, or another one while that is silent or away. */
export interface Seen {
  own: 'answers' | 'silent' | 'away';
  status: Status;
  agency: string; // of the node that says it
}

type Known = Pick<Peer, 'name' | 'agency' | 'kind'>;

export const statusOf = async (node?: string) =>
  (await run({ command: 'node status', words: node ? [node] : [], options: { history: true, timeout: TIMEOUT_S } })).objects[0] as Status;

const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

/** One more node is asked whenever one has failed or is slow. Undefined: none answers. */
function firstAnswer(nodes: Known[]): Promise<Status | undefined> {
  const waiting = [...nodes];
  return new Promise((resolve) => {
    const lane = async (_: unknown, place: number) => {
      await pause(place * NEXT_NODE_AFTER_MS);
      for (let node; (node = waiting.shift()); ) {
        const status = await statusOf(node.name).catch(() => undefined);
        if (!status) continue;
        waiting.length = 0;
        resolve(status);
      }
    };
    void Promise.all(Array.from({ length: MOST_AT_ONCE }, lane)).then(() => resolve(undefined));
  });
}

/** While the own node keeps the page waiting, `meanwhile` gets what another one says. */
async function look(agency: string, last: Seen | undefined, meanwhile: (seen: Seen) => void): Promise<Seen> {
  const listed = run({ command: 'node list' }).then(({ objects }) => (objects as { nodes: Known[] }[])[0].nodes);
  const asked = statusOf();
  asked.catch(() => {}); // it is awaited below
  const isSlow = pause(NEXT_NODE_AFTER_MS);
  const nodes = await listed;
  const seen = (own: Seen['own'], status: Status) => ({ own, status, agency: nodes.find(({ name }) => name === status.node)?.agency ?? agency });
  const others = nodes.filter((node) => node.kind === 'voter' && node.agency !== agency);
  others.sort((a, b) => Number(b.name === last?.status.node) - Number(a.name === last?.status.node));

  let another: Promise<Status | undefined> | undefined;
  let isWaiting = true;
  const askAnother = () => (another ??= firstAnswer(others));
  if (last?.own !== 'answers') {
    void isSlow.then(async () => {
      const status = isWaiting && (await askAnother());
      if (status && isWaiting) meanwhile(seen(last?.own ?? 'silent', status));
    });
  }
  try {
    return seen('answers', await asked.finally(() => (isWaiting = false)));
  } catch (error) {
    const status = isAway(error as Error) && (await askAnother());
    if (!status) throw error;
    return seen('away', status);
  }
}

/** Undefined until the first answer. An error takes the place of what was seen before, which would look as if it were true now. */
export function useNetwork(agency: string): Seen | Error | undefined {
  const [found, setFound] = useState<Seen | Error>();
  useEffect(() => {
    let isOver = false;
    void (async () => {
      for (let last: Seen | undefined; !isOver; await pause(REFRESH_MS)) {
        const now = await look(agency, last, setFound).catch((error: Error) => error);
        last = now instanceof Error ? undefined : now;
        setFound(now);
      }
    })();
    return () => void (isOver = true);
  }, [agency]);
  return found;
}

/** The histories that some other nodes keep. A node knows nothing of the time before its start, and only the leader sees who lags. */
export function useWitnesses(status: Status | undefined): Span[][] {
  const [histories, setHistories] = useState<Record<string, Span[]>>({});
  const peers = status?.peers.filter(({ reachable }) => reachable).map(({ name }) => name) ?? [];
  const names = peers.sort((a, b) => Number(b === status?.leader) - Number(a === status?.leader)).slice(0, WITNESSES);
  // A node that has caught up must not look late for another minute.
  const someLag = names.some((name) => (histories[name] ?? []).some((span, i, all) => span.condition === 'lagging' && all[i + 1]?.node !== span.node));
  useEffect(() => {
    const ask = (name: string) =>
      statusOf(name).then(
        ({ history }) => setHistories((before) => ({ ...before, [name]: history })),
        () => {}, // what it knows stays unknown
      );
    const askAll = () => names.forEach((name) => void ask(name));
    askAll();
    const timer = setInterval(askAll, someLag ? REFRESH_MS : WITNESSES_AGAIN_MS);
    return () => clearInterval(timer);
  }, [names.join(), someLag]);
  return Object.values(histories);
}
