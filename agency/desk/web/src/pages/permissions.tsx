// Who may look for people in this agency's records, and how often.
import { useEffect, useState } from 'preact/hooks';
import { type About, DeskError, type Job, type Json, run } from '../desk';
import { agencyName } from '../parts/agencies';
import { useAttempt } from '../parts/attempt';
import type { Choice } from '../parts/choices';
import { ChoiceEntry, ErrorSummary, type Mistake, TextEntry } from '../parts/form';
import { Heading } from '../parts/heading';
import { Trouble } from '../parts/trouble';
import { callWithVault } from '../parts/vault';
import { purposeName } from '../parts/whom';
import { number, t, word } from '../words';

/** The quota holds for each of the ways, which are look-up profiles. */
interface Rule {
  asker: string;
  type: string;
  purpose: string;
  perDay: string;
  ways: string[];
}

const ALL = 'all';
const TAGGING = 'tagging'; // what the agency's own offices ask for
const MOST_PER_DAY = 1_000_000;
const PURPOSES = ['registration', 'border', 'visa'];
const OTHER = '*';
const DELICATE_TYPES = ['protection_status', 'death'];
const WAYS = ['strict', 'no_place', 'name_set', 'one_family_name', 'short_name', 'heard', 'parents', 'personal_number', 'document', 'zone', 'birth_year_only', 'certificate'];

const askerName = (asker: string) => (asker === ALL ? t('permit.everybody') : agencyName(asker));
const wayName = (way: string) => (way === ALL ? t('permit.usual_ways') : word('by', way));

/** From `lookups` of `member list`. Budgets that differ only in the way are one rule. */
function rulesOf(lookups: Json): Rule[] {
  const rules = new Map<string, Rule>();
  for (const [kind, { budgets = [] }] of Object.entries<Json>(lookups)) {
    const [type, way] = kind.split(':');
    for (const { asker, purpose, per_day } of budgets.filter((one: Json) => one.purpose !== TAGGING)) {
      const key = [asker, type, purpose, per_day].join();
      rules.set(key, { asker, type, purpose, perDay: String(per_day), ways: [...(rules.get(key)?.ways ?? []), way] });
    }
  }
  return [...rules.keys()].sort().map((key) => rules.get(key)!);
}

function Said({ rule }: { rule: Rule }) {
  const rows = [
    [t('permit.who'), askerName(rule.asker)],
    [t('register.type'), word('type', rule.type)],
    [t('lookup.purpose'), purposeName(rule.purpose)],
    [t('permit.ways'), rule.ways.map(wayName).join(' · ')],
    [t('permit.per_day'), rule.perDay === '0' ? t('permit.none') : number(Number(rule.perDay))],
  ];
  return (
    <dl>
      {rows.map(([label, value]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd dir="auto">{value}</dd>
        </div>
      ))}
    </dl>
  );
}

function RuleForm({ askers, types, onRule }: { askers: string[]; types: string[]; onRule: (rule: Rule) => void }) {
  const [typed, setTyped] = useState({ asker: '', type: types[0], way: ALL, purpose: PURPOSES[0], other: '', perDay: '' });
  const [mistakes, setMistakes] = useState<Mistake[]>([]);
  const labels = {
    asker: t('permit.who'),
    type: t('register.type'),
    purpose: t('lookup.purpose'),
    other: t('permit.other'),
    way: t('permit.ways'),
    perDay: t('permit.per_day'),
  };
  const field = (id: keyof typeof typed) => ({
    id,
    label: labels[id],
    value: typed[id],
    error: mistakes.find((one) => one.id === id)?.sentence,
    onValue: (value: string) => setTyped((before) => ({ ...before, [id]: value })),
  });
  const named = (codes: string[], name: (code: string) => string) => codes.map((code): Choice => [code, name(code)]);
  const submit = (event: Event) => {
    event.preventDefault();
    const purpose = typed.purpose === OTHER ? typed.other.trim() : typed.purpose;
    const found: Mistake[] = [];
    const note = (id: keyof typeof typed, sentence: string) => found.push({ id, label: labels[id], sentence });
    if (!typed.asker) note('asker', t('field.missing_value'));
    if (!/^[a-z_]+$/.test(purpose) || purpose === TAGGING) note('other', t('permit.other_hint'));
    if (!/^\d+$/.test(typed.perDay) || Number(typed.perDay) > MOST_PER_DAY) note('perDay', t('field.range', { least: number(0), most: number(MOST_PER_DAY) }));
    setMistakes(found);
    if (found.length === 0) onRule({ asker: typed.asker, type: typed.type, purpose, perDay: String(Number(typed.perDay)), ways: [typed.way] });
  };
  return (
    <form noValidate onSubmit={submit}>
      <ErrorSummary mistakes={mistakes} />
      <ChoiceEntry {...field('asker')} choices={[['', '—'], ...named([...askers, ALL], askerName)]} />
      <ChoiceEntry {...field('type')} choices={named(types, (type) => word('type', type))} />
      <ChoiceEntry {...field('purpose')} choices={[...named(PURPOSES, purposeName), [OTHER, t('permit.other')]]} />
      {typed.purpose === OTHER && <TextEntry {...field('other')} hint={field('other').error ? undefined : t('permit.other_hint')} />}
      <ChoiceEntry {...field('way')} choices={named([ALL, ...WAYS], wayName)} />
      <TextEntry {...field('perDay')} kind="digits" hint={t('permit.per_day_hint')} />
      <button>{t('records.go_on')}</button>
    </form>
  );
}

function Tagging() {
  const [job, setJob] = useState<Job>();
  const [tagged, setTagged] = useState<number>();
  const { busy, error, attempt } = useAttempt();
  const tag = () =>
    attempt(async () => {
      setTagged(undefined);
      setTagged((await callWithVault('records tag', {}, { onProgress: setJob })).tagged);
    });
  return (
    <section aria-busy={busy}>
      <h2>{t('permit.older')}</h2>
      <p>{t('permit.older_why')}</p>
      <p>
        <button type="button" class="quiet" disabled={busy} onClick={tag}>
          {t('permit.tag')}
        </button>
      </p>
      {busy && <progress aria-label={t('permit.tag')} max={job?.total || 1} value={job?.total ? job.progress : undefined} />}
      <p role="status">{tagged !== undefined && t('permit.tagged', { count: number(tagged) })}</p>
      {error && <Trouble error={error} />}
    </section>
  );
}

export function Permissions({ about }: { about: About }) {
  const [agencies, setAgencies] = useState<Json[]>();
  const [lookups, setLookups] = useState<Json>({});
  const [asked, setAsked] = useState<Rule>();
  const [done, setDone] = useState<{ new_seed: boolean }>();
  const { busy, error, setError, attempt } = useAttempt();
  const mineOf = (all?: Json[]) => all?.find(({ id }) => id === about.agency);
  const load = async () => {
    const all = (await run({ command: 'member list' })).objects[0].agencies;
    setLookups(mineOf(all)?.lookups ?? {});
    setAgencies(all);
  };
  useEffect(() => void attempt(load), []);
  const ask = (rule?: Rule) => (setError(undefined), setDone(undefined), setAsked(rule));
  const decide = ({ asker, type, purpose, perDay, ways }: Rule) =>
    attempt(async () => {
      const budget = ways.map((way) => [asker, type, way, purpose, perDay].join(':'));
      // A key makes tags, which stay for ever. A refusal needs none.
      const add = perDay === '0' ? [] : ways.map((way) => `${type}:${way}`);
      if (add.length === 0 && !Object.keys(lookups).some((kind) => kind.startsWith(type + ':'))) return setAsked(undefined);
      const { objects } = await run({ command: 'member lookup-keys', options: { budget, add } }).catch((e: DeskError) => {
        throw e.code === 'INVALID_ARGUMENT' && !e.reason ? new DeskError(e.message, e.code, 'cannot_permit') : e;
      });
      setLookups(objects[0].lookups);
      setDone(objects[0]);
      setAsked(undefined);
    });

  const rules = rulesOf(lookups);
  const isOfOneOffice = !!about.user?.office;
  const types: string[] = mineOf(agencies)?.issues ?? [];
  return (
    <div aria-busy={busy}>
      {asked ? (
        <section>
          <Heading of={asked}>{t('permit.check')}</Heading>
          <Said rule={asked} />
          {asked.perDay !== '0' && <p class="notice">{t('permit.warning')}</p>}
          {asked.asker === ALL && DELICATE_TYPES.includes(asked.type) && asked.perDay !== '0' && <p class="notice">{t('permit.open')}</p>}
          {asked.ways.includes('birth_year_only') && asked.perDay !== '0' && <p class="notice">{t('permit.guessing')}</p>}
          <div class="choices">
            <button type="button" disabled={busy} onClick={() => decide(asked)}>
              {t('permit.yes')}
            </button>
            <button type="button" class="quiet" disabled={busy} onClick={() => ask()}>
              {t('records.back')}
            </button>
          </div>
        </section>
      ) : (
        <section class="task">
          <Heading>{t('permit.title')}</Heading>
          <div role="status">
            {done && <p class="done">{t('permit.done')}</p>}
            {done && rules.some(({ perDay }) => perDay !== '0') && <p>{t('permit.done_older', { button: t('permit.tag') })}</p>}
            {done?.new_seed && <p class="notice">{t('permit.seed')}</p>}
          </div>
          {agencies && rules.length === 0 && <p>{t('permit.nobody')}</p>}
          <ul>
            {rules.map((rule) => (
              <li key={JSON.stringify(rule)}>
                <Said rule={rule} />
                {about.has_steward && !isOfOneOffice && rule.perDay !== '0' && (
                  <button type="button" class="quiet" onClick={() => ask({ ...rule, perDay: '0' })}>
                    {t('permit.end')}
                  </button>
                )}
              </li>
            ))}
          </ul>
        </section>
      )}
      {error && <Trouble error={error} withDetail={(error as DeskError).reason === 'cannot_permit'} />}
      {isOfOneOffice && <p class="inset">{t('permit.whole_agency')}</p>}
      {agencies && types.length > 0 && !isOfOneOffice && (
        <section hidden={!!asked}>
          <h2>{t('permit.new')}</h2>
          {about.has_steward ? (
            <RuleForm askers={agencies.filter(({ standing }) => standing !== 'former').map(({ id }) => id)} types={types} onRule={ask} />
          ) : (
            <>
              <p>{t('trouble.steward_needed')}</p>
              <code class="command" dir="ltr">
                symbolon desk --steward steward.toml
              </code>
            </>
          )}
        </section>
      )}
      {!asked && !isOfOneOffice && rules.length > 0 && <Tagging />}
    </div>
  );
}
