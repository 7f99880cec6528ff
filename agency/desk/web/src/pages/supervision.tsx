// A supervisor's totals, the offices by backlog, and the clerks of each. "#supervision/office/CODE" is one office,
// "#supervision/cases/CODE/0" is the first page of its cases, and "#supervision/case/CODE/17" is one of them.
import { useState } from 'preact/hooks';
import { call, type ReplyOf } from '../call';
import type { About, OfficeName } from '../desk';
import { Action } from '../parts/actions';
import { useLoad } from '../parts/attempt';
import { BarChart } from '../parts/bar_chart';
import { type Change, ChangeClerk } from '../parts/change_clerk';
import { Figures, shortDate } from '../parts/day_figures';
import { TextEntry } from '../parts/form';
import { Heading } from '../parts/heading';
import { addressOfCases, OfficeCase, OfficeCases } from '../parts/office_cases';
import { addressParts, goTo } from '../parts/page_request';
import { Recovery } from '../parts/recovery';
import { type Column, Pager, Table } from '../parts/table';
import { Trouble } from '../parts/trouble';
import { sum } from '../parts/unusual_days';
import { type Key, number, t, word } from '../words';

type Office = ReplyOf<'clerk overview'>['offices'][number];
type Clerk = Office['clerks'][number];

const OFFICES_ON_PAGE = 20;
const casesIn = ({ cases, duplicates, undecided }: Office['backlog']) => cases + duplicates + undecided;
const KINDS: [Key, (backlog: Office['backlog']) => number][] = [
  ['queue.kind.approval', ({ requests }) => requests],
  ['queue.kind.notice', ({ notices }) => notices],
  ['queue.kind.case', casesIn],
  ['queue.kind.refused', ({ refused, unsent }) => refused + unsent],
  ['queue.kind.print', ({ to_print, to_print_imported }) => to_print - to_print_imported],
];

const nameOf = ({ code, name }: OfficeName) => (code ? name : t('staff.agency'));
const tasksOf = ({ backlog }: Office) => sum(KINDS.map(([, count]) => count(backlog)));
const backlogOf = (office: Office) => number(tasksOf(office)) + (office.backlog.more ? '+' : '');

/** A count of cases leads to them. */
function figureOf(office: Office, [key, count]: (typeof KINDS)[number]) {
  const text = number(count(office.backlog));
  if (count !== casesIn || count(office.backlog) === 0) return text;
  return (
    <a href={`#${addressOfCases(office.code)}`} aria-label={`${t(key)}: ${text} · ${nameOf(office)}`}>
      {text}
    </a>
  );
}

function Totals({ office }: { office: Office }) {
  const totals = [[t('staff.backlog'), backlogOf(office)] as const, ...KINDS.map((kind) => [t(kind[0]), figureOf(office, kind)] as const)];
  return (
    <dl class="totals">
      {totals.map(([label, count]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{count}</dd>
        </div>
      ))}
    </dl>
  );
}

function OfficeTable({ offices, onOpen }: { offices: Office[]; onOpen: (code: string) => void }) {
  const [{ sought, page }, setView] = useState({ sought: '', page: 0 });
  const fits = (text: string) => text.toLowerCase().includes(sought.trim().toLowerCase());
  const found = offices.filter(({ code, name, clerks }) => [code, name, ...clerks.map((one) => one.name)].some(fits)).sort((a, b) => tasksOf(b) - tasksOf(a));
  const name = (office: Office) => {
    const above = offices.find(({ code }) => code === office.parent);
    return (
      <>
        <button type="button" class="plain" onClick={() => onOpen(office.code)}>
          <bdi>{office.name}</bdi> <bdi class="aside">{office.code}</bdi>
        </button>
        {above && <span class="hint aside">{t('staff.part_of', { office: `\u2068${above.name}\u2069` })}</span>}
      </>
    );
  };
  const columns: Column<Office>[] = [
    { title: t('records.office'), cell: name },
    { title: t('staff.backlog'), cell: (office) => <strong>{backlogOf(office)}</strong>, kind: 'number' },
    ...KINDS.map((kind): Column<Office> => ({ title: t(kind[0]), cell: (office) => figureOf(office, kind), kind: 'number' })),
    { title: t('undo.added'), cell: ({ registrations }) => number(sum(registrations)), kind: 'number' },
  ];
  const end = (page + 1) * OFFICES_ON_PAGE;
  return (
    <section>
      <h2>{t('staff.by_backlog')}</h2>
      <TextEntry id="sought" label={t('staff.search')} value={sought} onValue={(typed) => setView({ sought: typed, page: 0 })} />
      {found.length > 0 && <Table label={t('staff.by_backlog')} columns={columns} rows={found.slice(end - OFFICES_ON_PAGE, end)} />}
      <p class="hint ends" role="status">
        {t('staff.shown', { count: number(found.length), total: number(offices.length) })}
      </p>
      <Pager page={page} hasMore={found.length > end} onPage={(next) => setView({ sought, page: next })} />
    </section>
  );
}

function Registrations({ values, days }: { values: number[]; days: string[] }) {
  const title = t('staff.registrations', { days: number(days.length), count: number(sum(values)) });
  return (
    <section>
      <h2>{title}</h2>
      <BarChart name={title} bars={{ labels: days.map(shortDate), values, marked: values.map(() => false) }} />
      <Figures dates={days} columns={[{ name: t('ledger.attested'), values }]} />
    </section>
  );
}

function Clerks({ office, me, onChange }: { office: Office; me?: string; onChange: (change: Change) => void }) {
  const button = (change: Change['change'], name: string) => (
    <button type="button" class={change === 'remove' ? 'quiet final' : 'quiet'} aria-label={`${t(`staff.${change}`)}: ${name}`} onClick={() => onChange({ change, name, office: office.code })}>
      {t(`staff.${change}`)}
    </button>
  );
  const actions = ({ name, by_provider }: Clerk) => (
    <div class="choices">
      {!by_provider && button('move', name)}
      {!by_provider && name !== me && button('reset', name)}
      {name !== me && button('remove', name)}
    </div>
  );
  const columns: Column<Clerk>[] = [
    { title: t('staff.name'), cell: ({ name, supervisor }) => <span class="breakable">{`\u2068${name}\u2069`}{supervisor && ` (${word('actor', 'supervisor')})`}</span> },
    { title: t('queue.next'), cell: actions, kind: 'bare' },
  ];
  return (
    <section>
      <h2>{t('staff.clerks')}</h2>
      {office.clerks.length > 0 && <Table label={t('staff.clerks')} columns={columns} rows={office.clerks} />}
      <div class="choices ends">
        <Action label={t('staff.add')} look="primary" onClick={() => onChange({ change: 'add', name: '', office: office.code })} />
      </div>
    </section>
  );
}

/** Shows what an office's count of cases is made of: its own cases, and the counts of the offices directly below it. */
function Cases({ code, page }: { code: string; page: number }) {
  const { value: overview, error } = useLoad(() => call('clerk overview', { by_backlog: true }));
  if (!overview) return error ? <Trouble error={error} /> : <div aria-busy />;
  const [own, ...below] = overview.offices;
  const office = below.find((one) => one.code === code) ?? own;
  const withCases = below.filter(({ parent, backlog }) => parent === office.code && casesIn(backlog) > 0);
  return (
    <>
      <div class="title spread">
        <Heading dir="auto">{`${t('queue.kind.case')} · ${nameOf(office)}`}</Heading>
        <Action label={t('records.back')} onClick={() => goTo('supervision')} />
      </div>
      <OfficeCases code={office.code} page={page} />
      {withCases.length > 0 && <OfficeTable offices={withCases} onOpen={(chosen) => goTo(addressOfCases(chosen))} />}
    </>
  );
}

function Overview({ user, code }: { user: About['user']; code: string }) {
  const { value: overview, busy, error, reload } = useLoad(() => call('clerk overview', { by_backlog: true }));
  const [change, setChange] = useState<Change>();
  if (change) return <ChangeClerk asked={change} own={user?.office} onBack={() => (setChange(undefined), void reload())} />;
  if (!overview) return error ? <Trouble error={error} /> : <div aria-busy />;
  const [own, ...below] = overview.offices;
  const office = below.find((one) => one.code === code) ?? own;
  return (
    <div aria-busy={busy}>
      <div class="title spread">
        <Heading of={code} dir="auto">
          {nameOf(office)}
        </Heading>
        {office === own ? <Action label={t('approvals.refresh')} onClick={reload} /> : <Action label={t('records.back')} onClick={() => goTo('supervision')} />}
      </div>
      {error && <Trouble error={error} />}
      {office === own && <Recovery overview={overview} isStateWide={!user?.office} onDecided={reload} />}
      <section>
        <Totals office={office} />
        <p class="hint">{t('staff.how')}</p>
      </section>
      {office === own && below.length > 0 && <OfficeTable offices={below} onOpen={(chosen) => goTo(`supervision/office/${encodeURIComponent(chosen)}`)} />}
      <Registrations key={office.code} values={office.registrations} days={overview.days} />
      <Clerks office={office} me={user?.name} onChange={setChange} />
    </div>
  );
}

export function Supervision({ about }: { about: About }) {
  const [[, part, code = '', place]] = useState(addressParts);
  if (part === 'case') return <OfficeCase code={decodeURIComponent(code)} id={Number(place)} />;
  return part === 'cases' ? <Cases code={decodeURIComponent(code)} page={Number(place) || 0} /> : <Overview user={about.user} code={decodeURIComponent(code)} />;
}
