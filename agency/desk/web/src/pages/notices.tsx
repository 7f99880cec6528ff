// Deaths that may end papers of this office, and what waits to be told to partners.
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { ReplyOf } from '../call';
import type { IncomingNotice as Notice, OutgoingNotice as Dispatch } from '../operations';
import { Action, FinalWarning } from '../parts/actions';
import { useAttempt } from '../parts/attempt';
import { Attributes } from '../parts/attributes';
import { typedIn } from '../parts/catalogue';
import { TextEntry } from '../parts/form';
import { Heading } from '../parts/heading';
import { nameIn, NoticeView, partnerName, sourceOf, waitsAt } from '../parts/notice';
import { takePageRequest } from '../parts/page_request';
import { type Column, Table } from '../parts/table';
import { InEnglish, Trouble } from '../parts/trouble';
import { callWithVault } from '../parts/vault';
import { renewCounts } from '../queue/counts';
import { type Key, t, time, word } from '../words';

const STOPPED: Record<string, Key> = { protected_person: 'trouble.protected_person', vault_restored: 'notices.before_restore' };

function groupOf({ waits, waits_at: offices, matched, partner }: Notice) {
  if (waits) return 'to_decide';
  if (offices.length > 0) return 'elsewhere';
  return matched || partner ? 'decided' : 'unmatched';
}

const purposeOf = ({ kind, partner }: Dispatch) => t(`notices.kind_${kind}` as Key, { partner: partnerName(partner) });

function Release({ of, onDone }: { of: Dispatch; onDone: (said?: string, sends?: boolean) => void }) {
  const [stated, setStated] = useState({ nobody_has_fled: false, requested: false });
  const [passport, setPassport] = useState('');
  const { busy, error, attempt } = useAttempt();
  const { record_type: type, attributes, kind } = of;
  const typed = useMemo(() => type && attributes && typedIn(type, attributes), [of]);
  const decide = (verb: 'release' | 'withdraw' | 'withhold', said: Key, more = {}) =>
    attempt(async () => {
      await callWithVault(`notices ${verb}`, { id: [of.id], to: of.partner, ...more });
      onDone(t(said), verb !== 'withhold');
    });
  const statements = (['nobody_has_fled', 'requested'] as const).slice(of.needs_statement ? 0 : 1, type === 'death' ? 1 : 2);
  const mayRelease = kind !== 'withdrawn' && of.state !== 'on_its_way';
  return (
    <section aria-busy={busy}>
      <Heading of={of} dir="auto">
        {nameIn(attributes)}
      </Heading>
      <p>{purposeOf(of)}</p>
      {of.restricted && <p class="trouble">{t('notices.restricted')}</p>}
      {type && typed && <Attributes type={type} of={typed} />}
      {mayRelease && !of.needs_statement && <p class="notice">{t('notices.protected')}</p>}
      {mayRelease && of.needs_statement && (
        <>
          <FinalWarning>
            <p>{t('notices.refugees')}</p>
          </FinalWarning>
          <fieldset class="ticks offices">
            <legend>{t('notices.statement')}</legend>
            {statements.map((name) => (
              <label key={name}>
                <input type="checkbox" checked={stated[name]} onChange={(e) => setStated({ ...stated, [name]: e.currentTarget.checked })} />
                <span>{t(name === 'requested' ? 'notices.requested' : 'notices.nobody_has_fled')}</span>
              </label>
            ))}
          </fieldset>
          {type === 'death' && <TextEntry id="passport" label={t('notices.passport')} value={passport} onValue={setPassport} />}
        </>
      )}
      {error && <Trouble error={error} />}
      <div class="choices">
        {mayRelease && (
          <button type="button" class="danger" disabled={busy || !statements.every((name) => stated[name])} onClick={() => decide('release', 'notices.released', { ...stated, ...(passport.trim() && { passport }) })}>
            {t('notices.release')}
          </button>
        )}
        {of.may_have_left && (
          <button type="button" class={kind === 'withdrawn' ? '' : 'quiet'} disabled={busy} onClick={() => decide('withdraw', 'notices.released')}>
            {t('notices.withdraw')}
          </button>
        )}
        {of.state !== 'withheld' && (
          <button type="button" class="quiet" disabled={busy} onClick={() => decide('withhold', 'notices.withheld_done')}>
            {t('notices.withhold')}
          </button>
        )}
        <button type="button" class="quiet" onClick={() => onDone()}>
          {t('records.back')}
        </button>
      </div>
    </section>
  );
}

function Remarks({ one }: { one: Notice | Dispatch }) {
  if ('notice' in one) {
    return (
      <>
        <bdi>{sourceOf(one)}</bdi>
        {one.state !== 'new' && <span class="hint">{word('notices', `state_${one.state}`)}</span>}
        {one.waits_at.length > 0 && <span class="hint">{waitsAt(one)}</span>}
      </>
    );
  }
  return (
    <>
      <bdi class="breakable">{one.number}</bdi> · <bdi>{purposeOf(one)}</bdi>
      {one.restricted && <p class="mistake">{t('notices.restricted')}</p>}
      {one.refusal && <p class="mistake">{t(STOPPED[one.refusal] ?? 'notices.refused')}</p>}
      {one.problem && <InEnglish text={one.problem} folded />}
    </>
  );
}

function Items({ title, all, always, onOpen }: { title: Key; all: (Notice | Dispatch)[]; always?: boolean; onOpen: (one: Notice | Dispatch) => void }) {
  if (all.length === 0 && !always) return null;
  const columns: Column<Notice | Dispatch>[] = [
    { title: t('queue.person'), cell: (one) => <bdi>{nameIn(one.attributes)}</bdi> },
    { title: t('queue.record'), cell: (one) => [one.record_type && `${word('type', one.record_type)} · `, <Remarks key="" one={one} />], kind: 'bare' },
    { title: t('queue.since'), cell: (one) => time('notice' in one ? one.time : one.since) },
    { title: t('queue.next'), cell: (one) => <Action label={t('notices.open')} onClick={() => onOpen(one)} />, kind: 'bare' },
  ];
  return (
    <section aria-label={t(title)}>
      <h2>{t(title)}</h2>
      {all.length > 0 ? <Table label={t(title)} columns={columns} rows={all} /> : <p>{t('start.nothing')}</p>}
    </section>
  );
}

export function Notices() {
  const [listed, setListed] = useState<ReplyOf<'notices list'>>();
  const [opened, setOpened] = useState<Notice | Dispatch>();
  const [said, setSaid] = useState('');
  const [troubles, setTroubles] = useState<string[]>([]);
  const { busy, error, attempt } = useAttempt();
  const load = (sends = false) =>
    attempt(async () => {
      try {
        const done = sends ? await callWithVault('notices exchange', { now: true }) : { in: [], problems: [] };
        setTroubles([...done.in.filter(({ why }) => why).map(({ file, why }) => `${file}: ${why}`), ...done.problems]);
      } finally {
        setListed(await callWithVault('notices list', { all: true }));
        renewCounts();
      }
    });
  useEffect(() => {
    const requested = takePageRequest('notices');
    if (!requested) return void load();
    void attempt(async () => {
      if ('death' in requested) return setOpened(await callWithVault('notices show', requested));
      const all = await callWithVault('notices list', { all: true });
      setListed(all);
      setOpened(all.dispatches.find(({ id, partner }) => id === requested.release && partner === requested.partner));
    });
  }, []);
  const close = (what = '', sends = false) => {
    setSaid(what);
    setOpened(undefined);
    setListed(undefined);
    void load(sends);
  };
  const notices = (group: ReturnType<typeof groupOf>) => listed?.notices.filter((one) => groupOf(one) === group) ?? [];
  const dispatches = (state: Dispatch['state']) => listed?.dispatches.filter((one) => one.state === state) ?? [];
  return (
    <div aria-busy={busy}>
      {opened && ('notice' in opened ? <NoticeView id={opened.notice} onDone={close} /> : <Release of={opened} onDone={close} />)}
      {!opened && (
        <>
          <section>
            <Heading>{t('menu.notices')}</Heading>
            <div role="status">{said && <p class="done">{said}</p>}</div>
            <p>{t('notices.how')}</p>
            <button type="button" class="quiet" disabled={busy} onClick={() => (setSaid(''), load(!!listed?.partners.length))}>
              {t(listed?.partners.length ? 'notices.exchange' : 'approvals.refresh')}
            </button>
            {listed?.more && <p class="hint">{t('notices.more')}</p>}
            {listed?.followed === false && <p class="notice">{t('notices.not_followed')}</p>}
          </section>
          {error && <Trouble error={error} />}
          {troubles.length > 0 && (
            <div class="trouble" role="alert">
              {t('notices.troubles')} <InEnglish text={troubles.join(' · ')} folded />
            </div>
          )}
          {listed && (
            <>
              <Items title="notices.to_decide" all={notices('to_decide')} always onOpen={setOpened} />
              <Items title="notices.to_release" all={dispatches('waits')} always={listed.partners.length > 0} onOpen={setOpened} />
              <Items title="notices.on_their_way" all={dispatches('on_its_way')} onOpen={setOpened} />
              <Items title="notices.elsewhere" all={notices('elsewhere')} onOpen={setOpened} />
              <Items title="notices.unmatched" all={notices('unmatched')} onOpen={setOpened} />
              <Items title="notices.decided" all={notices('decided')} onOpen={setOpened} />
              <Items title="notices.withheld" all={dispatches('withheld')} onOpen={setOpened} />
            </>
          )}
        </>
      )}
    </div>
  );
}
