// Seeded inputs. A scene is a post, with its files, clock and options, and the texts that are shown to it.
import { RECORD_TYPES } from '../../agency/verifier/build/catalogue.js';
import { toBase45 } from '../../agency/verifier/build/text.js';
import { agencyFaults, nodeFaults, policyFaults, randomChange, signedDecision } from './changes.mjs';
import { ODD_SIGNERS } from './odd_keys.mjs';
import { Random } from './random.mjs';
import { DAY, HOUR, newBatchKey, newGenesis, newNode, REVOKED, SECOND, SEGMENT, SUSPENDED, VALID, VOID, World } from './world.mjs';
import * as write from './write.mjs';
import { u8, vec8 } from './write.mjs';

const STEPS = 45;
const POSTS = 30;
const TEXTS = 53;
const SLOTS = [...Array(32).keys()];

export const asCode = (bytes) => `SYMBOLON:${toBase45(bytes)}`;
export const asLine = (bytes) => `symbolon-presentation-v3:${bytes.toString('base64url')}`;

function batchFaults({ random, time, count }) {
  const tomorrow = (Math.floor(time / DAY) + 1) * 86400;
  const batch = [{ issuer: 'ZZZ-REG' }, { keyId: 99 }, { issueTime: 1 }, { issueTime: tomorrow }, { network: '00'.repeat(32) }, { version: 2 }];
  const kind = random.pick([0, 2, 5, 9]);
  const entry = [{ count: 4096 }, { rules: 3 }, { rules: 0 }, { kind, count: 0 }, { index: 0 }, { first: count + 999 }, { first: 0 }, { payload: '' }];
  return [...batch.map((fault) => ({ batch: fault })), ...entry.map((fault) => ({ entry: fault })), { signer: random.pick(ODD_SIGNERS) }];
}

function publish(world) {
  const { random } = world;
  const agency = random.pick(world.members.registry.agencies);
  const key = (random.oneIn(3) ? random.pick(agency.batchKeys) : agency.batchKeys.at(-1)) ?? newBatchKey(agency.id, 1);
  const fields = { type: random.pick(RECORD_TYPES), count: random.pick([1, 2, 3, 7, 64, 150]) };
  const { number } = world.publish(agency.id, key, { ...fields, ...(random.oneIn(8) && random.pick(batchFaults(world))) });
  if (random.oneIn(20)) world.setStatus(number, VOID, 3);
}

/** The proof of each batch, whatever its issuer was allowed to do when it signed. */
function everyBatch(moment) {
  const texts = moment.records.map((record) => asCode(write.presentation(moment.paper(record, [0], { full: true }))));
  return { bundle: JSON.stringify(moment.bundle()), now: moment.time, texts };
}

/** The voters sign the statuses of an earlier moment for today's size, so the snapshot lacks numbers that it must have. */
function lackingNumbers(earlier, moment) {
  const { statusRoot, statusCount } = earlier.head;
  const snapshot = earlier.snapshot({ head: moment.signedHead({ change: { statusRoot, statusCount } }) });
  return { ...everyBatch(moment), snapshot };
}

/** Tries a member header. The scene has a bundle that ends in it, and a paper by the voters after it. */
function offer(world, header) {
  const bundle = { ...world.now().bundle(Buffer.alloc(0)), head: undefined };
  bundle.membership.push(header.toString('base64'));
  const records = world.offer(header) ? world.records.slice(0, 1) : [];
  const texts = records.map((record) => asCode(write.presentation(world.now().paper(record, [0]))));
  return { bundle: JSON.stringify(bundle), now: world.time, texts };
}

/** Lets a network live. Each change of members that is tried is a scene. */
function live(world, scenes) {
  const { random } = world;
  const moments = [];
  for (let step = 0; step < STEPS; step++) {
    world.time += random.pick([SECOND, HOUR, 2 * HOUR, DAY / 2]);
    if (step % 2 === 0) publish(world);
    else world.setStatus(random.pick(world.records).number, random.pick([REVOKED, SUSPENDED, VALID, VALID]), random.pick([1, 1, 9]));
    moments.push(world.now());
    const { name, header } = randomChange(world);
    scenes.push({ change: name, ...offer(world, header) });
  }
  return moments;
}

function oddSigning(random, moment) {
  const { voters, majority, time } = moment;
  const anybody = [0n, ...moment.nodes.map(({ number }) => number), 99n].sort((a, b) => Number(a - b));
  const signers = [[], majority.slice(1), voters, random.some(anybody.slice(1)), [...majority, majority.at(-1)], [...voters].reverse(), [0n]];
  return random.pick([
    { signers: random.pick(signers) },
    { signers: random.pick(signers) },
    { time: time + random.pick([-40 * DAY, -HOUR, HOUR, 3 * DAY, 1e15]) },
    { signer: random.pick(ODD_SIGNERS) },
  ]);
}

const headFaults = (random, { size, statusCount }) => [
  { registryDigest: random.bytes(32) },
  { votersIndex: random.pick([0, 9999]) },
  { size: size + random.pick([-1, 1, 1000]) },
  { statusCount: random.pick([0, statusCount - 1, statusCount + 300, 2 ** 34 + 1]) },
];

function oddHead(random, moment) {
  const change = random.pick([...headFaults(random, moment.head), { network: '00'.repeat(32) }, { votersDigest: random.bytes(32) }]);
  return moment.signedHead(random.oneIn(2) ? { change } : oddSigning(random, moment));
}

function newPaper(random, moment, { isOdd = false } = {}) {
  const record = random.pick(moment.records);
  const slots = random.oneIn(20) ? SLOTS : [...new Set([random.below(32), ...random.some(SLOTS, random.pick([3, 10, 30]))])].sort((a, b) => a - b);
  const full = random.oneIn(2);
  const lies = [{ number: moment.count + 500 }, { issuer: random.pick(['ZZZ-REG', '\xff<']) }, { status: random.below(4) }, { votersIndex: 0 }];
  const change = random.pick(full ? headFaults(random, moment.head) : [...lies, { attestedAt: write.MAX_U64 }, { recordType: 7 }]);
  const odd = random.oneIn(3) ? { change } : oddSigning(random, moment);
  return moment.paper(record, slots, { full, signers: random.oneIn(3) ? moment.voters : moment.majority, ...(isOdd && odd) });
}

/** Changes one field, and keeps the framing right. */
function restructure(random, paper, other) {
  const alter = (value) => {
    if (value instanceof Uint8Array) return value.length > 0 ? value.map((byte, i) => (i === value.length - 1 ? byte ^ 1 : byte)) : null;
    if (Array.isArray(value) && value.length > 0) {
      const at = random.below(value.length);
      const replaced = (...items) => [...value.slice(0, at), ...items, ...value.slice(at + 1)];
      return random.pick([replaced(), replaced(value[at], value[at]), replaced(alter(value[at])), [...value].reverse()]);
    }
    if (Array.isArray(value)) return value;
    if (typeof value === 'string') return value.slice(1);
    if (value === null) return Buffer.from('forged');
    if (typeof value !== 'object') return BigInt(value) + random.pick([1n, -1n, 256n, 2n ** 53n]);
    const field = random.pick(Object.keys(value).filter((name) => !/^(network|.*Root|votersDigest|keyId|sequence|count|issueTime)$/.test(name)));
    return { ...value, [field]: alter(value[field]) };
  };
  const borrowed = random.pick([['disclosures', 'multiproof'], ['signed'], ['multiproof']]);
  return random.oneIn(6) ? { ...paper, ...Object.fromEntries(borrowed.map((field) => [field, other[field]])) } : alter(paper);
}

function retype(random, text) {
  const at = random.below(text.length);
  return random.pick([
    () => `${random.pick(['\ufeff', ' \t\r\n', '\ufeff ', ' \ufeff', '\f', '\xa0'])}${text}`,
    () => `${text}${random.pick(['\n', '\r\n\r\n', ' ', '\t', '=', '\0', '000'])}`,
    () => text.replace(/(.{64})/g, '$1\r\n'),
    () => text.slice(0, at) + random.pick([...'0Z:_-+/ a\né']) + text.slice(at + random.below(2)),
    () => text.slice(0, -1) + random.pick([...'ABCD01:']),
    () => text.slice(0, at),
    () => text.toLowerCase(),
  ])();
}

function newText(random, papers) {
  const paper = random.pick(papers);
  const form = random.pick([asCode, asLine]);
  const kind = random.below(10);
  if (kind < 2) return form(write.presentation(restructure(random, paper, random.pick(papers))));
  const bytes = write.presentation(paper);
  return kind < 4 ? form(random.damage(bytes)) : kind < 5 ? retype(random, form(bytes)) : form(bytes);
}

function oddBundle(random, moment) {
  const good = moment.bundle();
  const damaged = (field) => random.damage(Buffer.from(field, 'base64')).toString('base64');
  const { membership } = good;
  const at = random.below(membership.length || 1);
  const fields = random.pick([
    { head: oddHead(random, moment).toString('base64') },
    { head: random.pick([damaged(good.head), undefined, null, '', `${good.head}\n`]) },
    { genesis: random.pick([damaged(good.genesis), undefined, 7]), ...(random.oneIn(2) && { head: undefined, membership: undefined }) },
    { membership: membership.map((header, i) => (i === at ? damaged(header) : header)), ...(random.oneIn(2) && { head: undefined }) },
    { membership: random.pick([membership.filter((_, i) => i !== at), membership.slice(0, -1), [...membership, membership.at(-1)], null, [[]]]) },
    random.pick([{ format: 'symbolon-trust/v2' }, { comment: '' }]),
  ]);
  const text = JSON.stringify(good, null, 1);
  const texts = [`\ufeff${text}`, `${text}\0`, text.slice(0, -1), text.replace('{', '{"h\\u0065ad":"",'), `[${text}]`, text.replace('"head"', '"h\\u0065ad"')];
  return random.oneIn(5) ? random.pick(texts) : JSON.stringify({ ...good, ...fields });
}

function oddSnapshot(random, moment) {
  const hidden = new Map([...moment.statuses].filter(() => !random.oneIn(3)));
  return random.pick([
    () => random.damage(moment.snapshot()),
    () => moment.snapshot({ head: oddHead(random, moment) }),
    () => moment.snapshot({ statuses: hidden }),
    () => moment.snapshot({ k: random.pick([5, 40, 41]) }),
  ])();
}

function newPost(random, moments, foreign) {
  const near = (at) => moments[Math.max(0, Math.min(moments.length - 1, at + random.pick([0, 0, 0, -1, 1, -4, 4, -20])))];
  const at = moments.length - 1 - random.below(moments.length / 3) * random.pick([1, 1, 3]);
  const [trusted, synced] = [near(at), near(at)];
  const bundle = random.oneIn(20) ? foreign.bundle() : { ...trusted.bundle(), ...(random.oneIn(8) && { head: undefined }) };
  const snapshot = random.oneIn(20) ? foreign.snapshot() : synced.snapshot({ head: synced.signedHead(random.oneIn(3) ? { signers: synced.voters } : {}) });
  // The limits are met to the millisecond: the second signer's time is that of most heads.
  const limit = random.pick([trusted, synced]).time - 700 + random.pick([DAY, 30 * DAY, -120 * SECOND]) + random.pick([-1, 0, 1]);
  const options = {
    ...(random.oneIn(2) && { maxAgeSeconds: random.pick([1, 3600, 7 * 86400, 90 * 86400]) }),
    ...(random.oneIn(3) && { acceptExpired: true }),
    ...(random.oneIn(8) && { maxTrustAgeSeconds: random.pick([0, 86400]) }),
    ...(random.oneIn(6) && { signatures: random.pick([1, trusted.voters.length]) }),
    ...(random.oneIn(6) && { distrust: random.some(trusted.nodes).map(({ name, number }) => random.pick([name, String(number)])) }),
  };
  const now = random.oneIn(4) ? limit : Math.max(trusted.time, synced.time) + random.below(DAY / 2);
  return { at, trusted, synced, post: { bundle: JSON.stringify(bundle), snapshot: random.oneIn(5) ? undefined : snapshot, now, options } };
}

/** Changes that chance seldom finds. */
function rareChanges(random) {
  const world = new World(random, newGenesis('rare.example', 3));
  const { policy, agencies } = world.members.registry;
  const { id } = agencies[0];
  const decide = (signers) => (...action) => offer(world, write.entry(world.nextEntry(signedDecision(world.members, action, signers))));
  const [byAll, byOwn] = [policy.stewards, [policy.stewards[0]]].map(decide);
  const lookup = (perDay, keys = []) => [u8(9), vec8(id), write.lookupRules({ keys, budgets: [{ asker: '', recordType: 1, profile: 1, purpose: 'a', perDay }] })];
  const addFourth = (kind) => {
    const members = [...world.members.inForce.members.slice(0, 3), { ...newNode(4, kind), agency: id }];
    const payload = write.configuration({ network: world.network, decision: world.members.lastDecision, members });
    return offer(world, write.entry(world.nextEntry({ kind: 4, payload })));
  };
  return [
    // An agency renews one key at a time, and 16 times between two decisions of all.
    byOwn(u8(6), u8(1), write.agency({ ...agencies[0], nodes: [], batchKeys: [newBatchKey(id, 2), newBatchKey(id, 3)] })),
    ...Array.from({ length: 20 }, (_, i) => (i === 18 ? byAll : byOwn)(lookup(i))),
    // Only the highest bit of this key is set.
    byOwn(lookup(0, [{ recordType: 1, profile: 1, epoch: 1, key: `${'00'.repeat(31)}80` }])),
    // The policy ends the renewals.
    byAll(u8(8), write.u32(1), u8(0), write.stewards(policy)),
    byOwn(lookup(1)),
    // With two voters of one agency, it is too late to withdraw.
    byAll(u8(1), vec8(id), write.node(newNode(4))),
    addFourth(2),
    addFourth(1),
    byAll(u8(4)),
  ];
}

function changesOfTolerance(random) {
  const world = new World(random, newGenesis('locks.example', 4));
  const enter = (entry, rules) => offer(world, write.entry({ ...world.nextEntry(entry), rules }));
  const decide = (rules, ...action) => enter(signedDecision(world.members, action, world.members.registry.policy.stewards), rules);
  const carryOut = (rules, liars) => {
    const nodes = write.configuration({ network: world.network, decision: world.members.lastDecision, members: world.members.inForce.members });
    return enter({ kind: 4, payload: [nodes, u8(liars)] }, rules);
  };
  const scenes = [
    carryOut(2, 1),
    ...[[1, 1], [2, 0], [2, 2], [2, 1]].map(([rules, liars]) => decide(rules, u8(10), u8(liars))),
    decide(2, u8(4)),
    decide(2, u8(10), u8(1)),
    ...[[1, 1], [2, 0], [2, 2], [2, 1]].map(([rules, liars]) => carryOut(rules, liars)),
    decide(2, u8(10), u8(1)),
    decide(2, u8(3), write.u64(4)),
  ];
  if (world.members.inForce.liars !== 1) throw new Error('the decision is not carried out');
  return scenes;
}

function oddGenesis(random) {
  const good = newGenesis('genesis.example', 2);
  const [first, ...others] = good.agencies;
  const node = { ...first.nodes[0], ...random.pick(nodeFaults(random)) };
  const fault = random.pick([
    { origin: random.pick(['a+b', 'a b', '', 'x'.repeat(64), 'x'.repeat(65)]) },
    { agencies: [{ ...first, ...random.pick(agencyFaults(random, first)) }, ...others] },
    { agencies: [{ ...first, nodes: random.oneIn(4) ? [...first.nodes, node] : [node] }, ...others] },
    { agencies: random.pick([[...others, first], good.agencies.map((agency) => ({ ...agency, nodes: [] }))]) },
    { policy: { ...good.policy, ...random.pick(policyFaults(random, good.policy)) } },
  ]);
  const genesis = write.genesis({ ...good, ...fault }).toString('base64');
  return { bundle: JSON.stringify({ format: 'symbolon-trust/v1', genesis }), now: good.created, texts: [] };
}

/** The scenes of one network. All networks have the same keys, so only the network id tells them apart. */
export function scenesOf(seed) {
  const random = new Random(seed);
  const scenes = seed === 0 ? [...rareChanges(random), ...changesOfTolerance(new Random(seed))] : [];
  const world = new World(random, newGenesis(`net${seed}.example`, [3, 3, 5, 2, 3, 1][seed % 6]), seed === 1 ? SEGMENT - 300 : 0);
  const all = live(world, scenes);
  const moments = seed === 1 ? all.slice(-3) : all; // two segments take long to hash
  const stranger = new World(random, newGenesis('foreign.example', 3));
  for (const fault of [{}, ...batchFaults(stranger)]) stranger.publish('AAA-REG', newBatchKey('AAA-REG', 1), fault);
  const foreign = stranger.now();
  scenes.push(everyBatch(foreign), everyBatch(moments.at(-1)), lackingNumbers(moments[0], moments.at(-1)));
  const papersAt = new Map(moments.map((moment) => [moment, [newPaper(random, moment), newPaper(random, moment)]]));
  for (let i = 0; i < POSTS; i++) {
    const { at, trusted, synced, post } = newPost(random, moments, foreign);
    const earlier = moments.slice(0, Math.max(at, 0) + 3);
    const genuine = [...earlier.slice(-6), ...random.some(earlier, 6)].flatMap((moment) => papersAt.get(moment));
    const odd = [trusted, synced, random.pick(earlier)].map((moment) => newPaper(random, moment, { isOdd: true }));
    const papers = [...genuine, ...odd, ...(random.oneIn(4) ? [newPaper(random, foreign)] : [])];
    const texts = new Set();
    while (texts.size < TEXTS) texts.add(newText(random, papers));
    scenes.push({ ...post, texts: [...texts] });
    const altered = random.pick([() => ({ bundle: oddBundle(random, trusted) }), () => ({ snapshot: oddSnapshot(random, synced) })])();
    scenes.push({ ...post, ...altered, texts: [asCode(write.presentation(random.pick(genuine)))] });
    if (i % 2 === 0) scenes.push(oddGenesis(random));
  }
  return scenes;
}
