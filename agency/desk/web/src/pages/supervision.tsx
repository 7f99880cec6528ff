// A supervisor's offices: what waits in each, how much it registers, and its clerks.
import { useEffect, useState } from 'preact/hooks';
import { call } from '../call';
import type { About, OfficeName } from '../desk';
import type { Operations } from '../operations';
import { useAttempt } from '../parts/attempt';
import { BarChart } from '../parts/bar_chart';
import { Figures, shortDate } from '../parts/day_figures';
import { Heading } from '../parts/heading';
import { type Change, ChangeClerk } from '../parts/change_clerk';
import { Recovery } from '../parts/recovery';
import { Trouble } from '../parts/trouble';
import { sum } from '../parts/unusual_days';
import { type Key, number, t, word } from '../words';

type Overview = Operations['clerk overview']['reply'];
type Office = Overview['offices'][number];

const OFFICES_IN_PAGE = 10;
const BACKLOG: Record<Exclude<keyof Office['backlog'], 'more'>, Key> = {
  undecided: 'act.hold',
  unsent: 'start.unsent',
  refused: 'start.refused',
  duplicates: 'start.duplicates',
  notices: 'menu.notices',
  requests: 'menu.approvals',
  to_print: 'start.to_print',
};

const nameOf = ({ code, name }: OfficeName) => (code ? name : t('staff.agency'));

function Backlog({ backlog }: Pick<Office, 'backlog'>) {
  const waiting = Object.entries(BACKLOG).map(([kind, key]) => [key, backlog[kind as keyof typeof BACKLOG]] as const).filter(([, count]) => count > 0);
  return (
    <div>
      <h3>{t('start.title')}</h3>
      {waiting.length === 0 && <p>{t('start.nothing')}</p>}
      <ul class="rows">
        {waiting.map(([key, count]) => (
          <li key={key}>
            {t(key)}: <strong>{number(count)}</strong>
          </li>
        ))}
      </ul>
      {backlog.more && <p class="hint">{t('staff.more')}</p>}
    </div>
  );
}

function OneOffice({ office, days, me, onChange }: { office: Office; days: string[]; me?: string; onChange: (change: Change) => void }) {
  const { registrations: values, clerks } = office;
  const title = t('staff.registrations', { days: number(days.length), count: number(sum(values)) });
  const button = (change: Change['change'], name: string) => (
    <button type="button" class="quiet" aria-label={`${t(`staff.${change}`)}: ${name}`} onClick={() => onChange({ change, name, office: office.code })}>
      {t(`staff.${change}`)}
    </button>
  );
  return (
    <section class="task" aria-label={`${nameOf(office)} ${office.code}`}>
      <h2>
        <bdi>{nameOf(office)}</bdi> {office.code && <bdi class="hint">({office.code})</bdi>}
      </h2>
      <div class="charts">
        <Backlog backlog={office.backlog} />
        <div>
          <h3>{title}</h3>
          <BarChart name={title} bars={{ labels: days.map(shortDate), values, marked: values.map(() => false) }} />
          <Figures dates={days} columns={[{ name: t('ledger.attested'), values }]} />
        </div>
      </div>
      <h3>{t('staff.clerks')}</h3>
      <ul>
        {clerks.map(({ name, supervisor, by_provider }) => (
          <li key={name} class="clerk">
            <span class="breakable">
              <bdi>{name}</bdi> {supervisor && `(${word('actor', 'supervisor')})`}
            </span>
            <div class="choices">
              {!by_provider && button('move', name)}
              {!by_provider && name !== me && button('reset', name)}
              {name !== me && button('remove', name)}
            </div>
          </li>
        ))}
      </ul>
      <button type="button" onClick={() => onChange({ change: 'add', name: '', office: office.code })}>
        {t('staff.add')}
      </button>
    </section>
  );
}

export function Supervision({ about }: { about: About }) {
  const [shown, setShown] = useState<Overview & { search: string; skip: number }>();
  const [change, setChange] = useState<Change>();
  const { busy, error, attempt } = useAttempt();
  const load = (search = shown?.search ?? '', skip = shown?.skip ?? 0) =>
    attempt(async () => setShown({ ...(await call('clerk overview', { skip, ...(search && { search }) })), search, skip }));
  useEffect(() => void load(), []);
  if (change) return <ChangeClerk asked={change} own={about.user?.office} onBack={() => (setChange(undefined), void load())} />;
  const turn = (label: Key, skip: number) => (
    <button type="button" class="quiet" onClick={() => load(undefined, skip)}>
      {t(label)}
    </button>
  );
  return (
    <div aria-busy={busy}>
      <section>
        <Heading of={shown?.skip}>{t('menu.supervision')}</Heading>
        <p>{t('staff.how')}</p>
        <form onSubmit={(event) => (event.preventDefault(), load(String(new FormData(event.currentTarget).get('sought')).trim(), 0))}>
          <label for="sought">{t('staff.search')}</label>
          <div class="row">
            <input id="sought" name="sought" type="search" autocomplete="off" dir="auto" defaultValue={shown?.search} />
            <button disabled={busy}>{t('records.find')}</button>
          </div>
        </form>
        <p class="ends" role="status">
          {shown && t('staff.shown', { count: number(shown.offices.length), total: number(shown.total) })}
        </p>
      </section>
      {error && <Trouble error={error} />}
      {shown && <Recovery overview={shown} isStateWide={!about.user?.office} onDecided={() => load()} />}
      {shown?.offices.map((office) => <OneOffice key={office.code} office={office} days={shown.days} me={about.user?.name} onChange={setChange} />)}
      {shown && (
        <div class="choices">
          {shown.skip > 0 && turn('search.previous', Math.max(0, shown.skip - OFFICES_IN_PAGE))}
          {shown.skip + shown.offices.length < shown.total && turn('search.next', shown.skip + shown.offices.length)}
        </div>
      )}
    </div>
  );
}
