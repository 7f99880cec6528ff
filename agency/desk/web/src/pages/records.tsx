import { useEffect, useMemo, useState } from 'preact/hooks';
import { type About, DeskError, isAway, type Json, newFile, read, saveAs } from '../desk';
import type { Operations, RecordView } from '../operations';
import { useAttempt } from '../parts/attempt';
import { Attributes } from '../parts/attributes';
import { CREDENTIAL_TYPES, labelOf, numberOf, typedIn, whose } from '../parts/catalogue';
import { CorrectForm } from '../parts/correct_form';
import { Differences } from '../parts/differences';
import { contentOf, discardDraft, type Draft, kindOf, loadDrafts, saveDraft } from '../parts/drafts';
import { sendTo } from '../parts/page_request';
import { ChoiceEntry, TextEntry, Tick, whyOfField } from '../parts/form';
import { Print } from '../parts/print';
import { Heading } from '../parts/heading';
import { History } from '../parts/history';
import { findPage, NO_QUERY, type PageStart, type Query, ResultList, type Results, SearchForm } from '../parts/record_search';
import { Retention } from '../parts/retention';
import { Trouble } from '../parts/trouble';
import { callWithVault, Passphrase, runWithVault } from '../parts/vault';
import { type Invitation, WalletCode } from '../parts/wallet_code';
import { AskWhy, causeName, causeNames, optionsOf, type Why } from '../parts/why';
import { day, type Key, plainDigits, t, word } from '../words';

/** As `records find` gives it, and then `records show`. */
type Found = RecordView & Partial<Operations['records show']['reply']>;
type Options = Record<string, string | boolean>;

const CHANGES = ['correct', 'reissue', 'suspend', 'reinstate', 'revoke', 'erase', 'restrict', 'unrestrict'] as const;
type Change = (typeof CHANGES)[number];
const FINAL: Change[] = ['revoke', 'erase'];
const REPLACING: Change[] = ['correct', 'reissue'];

const last = ({ objects }: { objects: Json[] }) => objects[objects.length - 1];
/** With the number as the office writes it, also among the attributes. */
const readable = (record: Found): Found => ({ ...record, attributes: { ...record.attributes, [numberOf(record.record_type)]: record.number_as_registered } });
/** This very version of the record, whatever else has the same number. */
const one = ({ attestation_number }: Found) => ({ attestation: String(attestation_number) });
/** For files. A record that was corrected has a new certificate. */
const nameOf = ({ number, attestation_number }: Found) => `${number}-${attestation_number}`;

function warningsIn({ warnings = [], restricted, found_by: ways, causes, attestation_numbers: revoked }: Json): string[] {
  if (revoked && causes) return [t('cause.survivor', { causes: causeNames(causes) })];
  if (restricted) return [ways.length > 0 ? t('records.findable', { ways: ways.map((by: string) => word('by', by)).join(' · ') }) : t('records.not_findable')];
  return warnings.map(({ attribute, reason }: Json) => (attribute && `${labelOf(attribute)}: `) + whyOfField(reason));
}

/** All certificates of a day, in one file. */
function PrintDay() {
  const [published, setPublished] = useState(new Date().toISOString().slice(0, 10));
  return (
    <section>
      <h2>{t('records.day')}</h2>
      <label for="day">{t('records.published_on')}</label>
      <p>
        <input id="day" type="date" value={published} onChange={(e) => setPublished(e.currentTarget.value)} />
      </p>
      <Print label={t('records.print_day')} published={published} name={published} />
    </section>
  );
}

/** Each cause is its name, and then its reference on a second line. */
const causesOf = ({ causes = [], sources }: Found) => (sources ? [...new Set(sources.map(({ cause, reference }) => `${cause}\n${reference}`.trim()))] : causes);

/** A reinstatement lifts one cause of several. */
function ChooseCause({ causes, cause, onCause }: { causes: string[]; cause: string; onCause: (cause: string) => void }) {
  const remaining = causes.filter((other) => other !== cause);
  return (
    <>
      <ChoiceEntry id="cause" label={t('cause.which')} value={cause} choices={['', ...causes].map((name) => [name, causeName(name) || '—'])} onValue={onCause} />
      <p role="status">{cause && (remaining.length > 0 ? t('cause.remains', { causes: causeNames(remaining) }) : t('records.reinstate_what'))}</p>
    </>
  );
}

interface ConfirmProps {
  record: Found;
  change: Change;
  corrected: Record<string, string>;
  busy: boolean;
  asksWhy: boolean;
  why: Why;
  onWhy: (why: Why) => void;
  unlinked: boolean;
  onUnlinked: (unlinked: boolean) => void;
  /** The correction needs a decision, because the record would repeat one that has ended. */
  isHeld: boolean;
  onYes: (options: Options) => void;
  onBack: () => void;
}
/** Whose record it is, and what will happen. */
function Confirm({ record, change, corrected, busy, asksWhy, why, onWhy, unlinked, onUnlinked, isHeld, onYes, onBack }: ConfirmProps) {
  const [survivor, setSurvivor] = useState('');
  const [reference, setReference] = useState('');
  const { record_type: type, attributes } = record;
  const causes = causesOf(record);
  const [cause, setCause] = useState(change === 'reinstate' && causes.length === 1 ? causes[0] : '');
  const [isDecided, setDecided] = useState(false);
  const choosesCause = change === 'reinstate' && causes.length > 1;
  const chosen = { ...optionsOf(why), survivor: plainDigits(survivor.trim()), cause: cause.split('\n')[0], reference: cause.split('\n')[1] ?? reference.trim(), unlinked, decide: isDecided && 'valid' };
  const confirm = () => onYes(Object.fromEntries(Object.entries(chosen).filter(([, value]) => value)));
  return (
    <section>
      <Heading dir="auto">
        {whose(attributes)}
      </Heading>
      <p>
        {word('type', type)} · <bdi dir="ltr">{record.number_as_registered}</bdi>
      </p>
      {change === 'correct' && <Differences type={type} before={attributes} after={{ ...attributes, ...corrected }} />}
      {choosesCause ? <ChooseCause causes={causes} cause={cause} onCause={setCause} /> : <p>{t(`records.${change}_what` as Key)}</p>}
      {cause && !choosesCause && <p>{t('cause.lifts', { causes: causeName(cause) })}</p>}
      {change === 'correct' && <Tick label={t('records.unlinked')} checked={unlinked} onTick={onUnlinked} />}
      {(isHeld || isDecided) && <Tick label={t('held.checked')} checked={isDecided} onTick={setDecided} />}
      {record.status === 'suspended' && REPLACING.includes(change) && <p>{t('records.stays_suspended')}</p>}
      {change === 'revoke' && (
        <div class="stack">
          <label for="survivor">{t('records.survivor')}</label>
          <input id="survivor" inputMode="numeric" autocomplete="off" dir="ltr" value={survivor} onInput={(e) => setSurvivor(e.currentTarget.value)} />
          <p class="hint">{t('records.survivor_hint')}</p>
        </div>
      )}
      {(asksWhy || change === 'suspend') && <AskWhy why={why} onChange={onWhy} />}
      {change === 'suspend' && <TextEntry id="reference" label={t('cause.reference')} value={reference} onValue={setReference} />}
      {change === 'suspend' && causes.includes(`${why.ground || 'no_ground'}\n${reference.trim()}`.trim()) && <p class="notice">{t('cause.stands')}</p>}
      {change === 'reissue' && type.endsWith('_document') && <p class="notice">{t('why.document_stays_valid')}</p>}
      <div class="choices">
        <button type="button" class={FINAL.includes(change) ? 'danger' : undefined} disabled={busy || (choosesCause && !cause)} onClick={confirm}>
          {t(choosesCause ? 'cause.lift' : (`records.${change}_yes` as Key))}
        </button>
        <button type="button" class="quiet" onClick={onBack}>
          {t('records.back')}
        </button>
      </div>
    </section>
  );
}

interface DetailsProps {
  about: About;
  record: Found;
  onAsk: (change: Change) => void;
  onSave: (as: string) => void;
  onOffer: () => void;
  onExtended: () => Promise<void>;
  done?: Change;
}
function Details({ about, record, onAsk, onSave, onOffer, onExtended, done }: DetailsProps) {
  const typed = useMemo(() => typedIn(record.record_type, record.attributes), [record]);
  const ask = (change: Change) =>
    record.may_change && (
      <button type="button" class="quiet" onClick={() => onAsk(change)}>
        {t(change === 'suspend' && record.status === 'suspended' ? 'cause.add' : (`records.${change}` as Key))}
      </button>
    );
  const mayRestrict = record.office && record.office.code === about.user?.office?.code && record.record_type !== 'protection_status';
  const valid = record.standing === 'published' && record.status !== 'revoked';
  const staysSuspended = done && REPLACING.includes(done) && record.status === 'suspended';
  const isPartlyLifted = done === 'reinstate' && record.status === 'suspended';
  const mayPrint = record.may_print ?? record.may_change;
  const isDeath = record.record_type === 'death';
  const isForHolder = !isDeath && mayPrint && CREDENTIAL_TYPES.includes(record.record_type);
  return (
    <>
      <section>
        {done && <p role="status">{t(staysSuspended ? 'records.stays_suspended' : isPartlyLifted ? 'cause.others_remain' : (`records.${done}_done` as Key))}</p>}
        <Heading of={record} dir="auto">
          {whose(record.attributes)}
        </Heading>
        <p>
          {record.status && <strong>{t(`records.status_${record.status}` as Key)} · </strong>}
          {t(`standing.${record.standing.replace(/ /g, '_')}` as Key, { day: day(record.published.slice(0, 10)) })}
          {record.attestation_number !== null && ` · ${t('attestation')}: ${record.attestation_number}`}
          {about.user && ` · ${t('log.id')}: ${record.id}`}
        </p>
        {record.office && (
          <p>
            {t('records.office')}: <bdi>{record.office.name}</bdi> (<bdi dir="ltr">{record.office.code}</bdi>)
          </p>
        )}
        {valid && record.causes && <p class="notice">{t('cause.all', { causes: causeNames(causesOf(record)) })}</p>}
        {record.filed_as && <p>{t('records.filed_as', { number: `\u2066${record.filed_as}\u2069` })}</p>}
        {!record.may_change && <p class="notice">{t('trouble.other_office')}</p>}
        {record.office && record.restricted && <p class="notice">{t('records.restricted')}</p>}
        {record.deceased && <p class="notice">{t('records.deceased')}</p>}
        {valid && mayPrint && (record.status !== 'suspended' || record.deceased) && (
          <Print label={t('records.print')} attestations={[String(record.attestation_number)]} name={nameOf(record)} />
        )}
        {record.requests?.map(({ request, clerk, act }) => (
          <p key={request} class="notice">
            <a href="#approvals">{t('act.request')}</a>: {word('act', act)} (<bdi>{clerk}</bdi>)
          </p>
        ))}
        <Attributes type={record.record_type} of={typed} />
        {valid && (
          <div class="choices">
            {ask('correct')}
            {ask('reissue')}
            {record.status === 'suspended' && ask('reinstate')}
            {ask('suspend')}
            {isDeath && (
              <button type="button" class="quiet" onClick={() => sendTo('notices', { death: record.id })}>
                {t('notices.records')}
              </button>
            )}
            {isForHolder && (
              <button type="button" class="quiet" onClick={() => onSave('credential')}>
                {t('records.save')}
              </button>
            )}
            {isForHolder && about.issues_documents && (
              <button type="button" class="quiet" onClick={() => onSave('sd-jwt')}>
                {t('records.save_wallet')}
              </button>
            )}
            {isForHolder && about.has_wallet_front && record.status !== 'suspended' && (
              <button type="button" class="quiet" onClick={onOffer}>
                {t('wallet.offer')}
              </button>
            )}
            {mayRestrict && ask(record.restricted ? 'unrestrict' : 'restrict')}
          </div>
        )}
      </section>
      {record.attestation_number !== null && <Retention key={record.id} record={record} onExtended={onExtended} />}
      {record.attestation_number !== null && <History key={`${record.id} ${record.status}`} attestation={record.attestation_number} />}
      {record.may_change && (
        <section>
          <h2>{t('records.end')}</h2>
          <div class="choices">
            {valid && ask('revoke')}
            {ask('erase')}
          </div>
        </section>
      )}
    </>
  );
}

/** What the address says: "#records/158/correct". */
interface Place {
  attestation?: number;
  change?: Change;
}
function placeInAddress(): Place {
  const [, attestation, change] = location.hash.split('/');
  return /^\d{1,15}$/.test(attestation) ? { attestation: Number(attestation), change: CHANGES.find((known) => known === change) } : {};
}

/** What is typed for one change of a record. */
interface Typed {
  values?: Record<string, string>;
  why?: Why;
  unlinked?: boolean;
}

// The last search. It has no records after a change, and is then repeated.
let searched: Pick<Results, 'query' | 'starts'> & Partial<Results> = { query: NO_QUERY, starts: [] };

export function Records({ about }: { about: About }) {
  const [results, setResults] = useState(searched);
  const [{ attestation, change }, setPlace] = useState(placeInAddress);
  const [record, setRecord] = useState<Found>();
  const [outdated, setOutdated] = useState<{ before?: Found }>(); // Somebody has replaced the version that the clerk had.
  const [drafts, setDrafts] = useState<Draft[]>([]); // of this record
  const [corrected, setCorrected] = useState<Record<string, string>>();
  const [done, setDone] = useState<Change>();
  const [warnings, setWarnings] = useState<string[]>([]); // of the last change
  const [offer, setOffer] = useState<Invitation>();
  const [isInWallet, setIsInWallet] = useState(false);
  const { busy, error, setError, attempt } = useAttempt();

  // Only opening a record is a step in the browser's history, so Back leads to the results.
  const go = (place: Place, how: 'pushState' | 'replaceState' = 'replaceState') => {
    history[how](null, '', ['#records', place.attestation, place.change].filter((part) => part !== undefined).join('/'));
    setPlace(place);
  };
  const reset = () => {
    for (const clear of [setCorrected, setDone, setOffer, setOutdated, setRecord]) clear(undefined);
    setWarnings([]);
    setIsInWallet(false);
  };
  /** Shows the newest version. Without the network, only its status is unknown. */
  const load = async (place: Place, before?: Found) => {
    const asked = { attestation: [place.attestation!] };
    const show = async (found: Found) => {
      const now = found.attestation_number ?? place.attestation;
      setDrafts((await loadDrafts()).filter((draft) => draft.attestation === now && draft.request === null));
      setRecord(readable(found));
      if (now !== place.attestation) setOutdated({ before });
      if (location.hash.startsWith('#records/')) go({ ...place, attestation: now });
    };
    await callWithVault('records show', { ...asked, newest: true }).then(show, async (e: DeskError) => {
      if (isAway(e)) await show((await callWithVault('records find', asked)).records[0]);
      throw e.code === 'NOT_FOUND' ? new DeskError(t('records.gone')) : e;
    });
  };
  const open = async (chosen: Found) => {
    reset();
    if (chosen.attestation_number === null) return setRecord(readable(chosen)); // It has no address yet.
    go({ attestation: chosen.attestation_number }, 'pushState');
    await load({ attestation: chosen.attestation_number });
  };
  const turnTo = async (query: Query, starts?: PageStart[]) => setResults((searched = await findPage(query, starts)));
  useEffect(() => {
    const follow = () =>
      location.hash.startsWith('#records') &&
      attempt(async () => {
        const place = placeInAddress();
        reset();
        setPlace(place);
        if (place.attestation !== undefined) await load(place);
        else if (searched.starts.length > 0 && !searched.records) await turnTo(searched.query, searched.starts).catch(() => {}); // The change may have left none.
      });
    void follow();
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  const search = (query: Query) =>
    attempt(async () => {
      reset();
      if (attestation !== undefined) go({}, 'pushState');
      setResults((searched = { query, starts: [] }));
      await turnTo(query);
      const [first, ...others] = searched.records!;
      // A name may be somebody else's, too.
      // A bare number means the clerk's own office, which may not have it.
      if (first && others.length === 0 && /\d/.test(query.words) && (first.may_change || query.words.includes(':'))) await open(first);
    });

  const draft = drafts.find((kept) => kindOf(kept) === change);
  const typed: Typed = draft ? contentOf<Typed>(draft) : {};
  const type = (part: Typed) => {
    const [form, now] = [draft?.form ?? `${change} ${attestation}`, { ...typed, ...part }];
    setDrafts([...drafts.filter((other) => other !== draft), { form, text: JSON.stringify(now), time: '', attestation: attestation!, request: null }]);
    saveDraft(form, now, { attestation });
  };
  const discard = async (kept?: Draft) => {
    setDrafts(drafts.filter((other) => other !== kept));
    if (kept) await discardDraft(kept.form);
  };
  const back = () => (go({ attestation }), setCorrected(undefined), setError(undefined));
  const refused = async (e: DeskError) => {
    if (e.reason === 'approval_needed') await discard(draft).then(back); // The request has all that was typed.
    if (e.reason === 'replaced') {
      setCorrected(undefined);
      return load({ attestation, change: change === 'correct' ? change : undefined }, record);
    }
    const attribute = change === 'correct' && e.code === 'INVALID_ARGUMENT' && e.reason && /^(\w+): /.exec(e.message)?.[1];
    throw attribute ? new DeskError(`${labelOf(attribute)}: ${whyOfField(e.reason)}`) : e;
  };
  const doIt = (options: Options) =>
    attempt(async () => {
      if (/\D/.test(String(options.survivor ?? ''))) throw new DeskError(t('trouble.bad_survivor'));
      const set = Object.entries(corrected ?? {}).map(([name, value]) => `${name}=${value}`);
      const all = { ...one(record!), ...(!change!.endsWith('restrict') && { yes: true }), ...(change === 'correct' && { set }), ...options };
      const answer = await runWithVault({ command: `records ${change}`, options: all }).then(last, refused);
      if (!answer) return;
      setResults((searched = { query: searched.query, starts: searched.starts }));
      await discard(draft);
      reset();
      setDone(change);
      setWarnings(warningsIn(answer));
      const next = change === 'erase' ? {} : { attestation: answer.attestation_number };
      go(next);
      if (change !== 'erase') await load(next);
    });
  const save = (as: string) =>
    attempt(async () => {
      const out = newFile('json');
      await runWithVault({ command: 'records export', options: { ...one(record!), as, out } });
      saveAs(await read(out, 'application/json'), `${nameOf(record!)}.${as === 'credential' ? 'json' : 'txt'}`);
    });
  const offerStep = async (options: Record<string, string>) => last(await runWithVault({ command: 'records offer', options }));
  const makeOffer = () => attempt(async () => (setIsInWallet(false), setOffer(await offerStep(one(record!)))));
  const isHeld = change === 'correct' && (error as DeskError | undefined)?.reason === 'needs_decision';

  return (
    <div aria-busy={busy}>
      <Passphrase />
      {!(record && change) && !offer && (
        <section>
          {!record && <h1>{t('records.title')}</h1>}
          <SearchForm last={results.query} isShort={!!record || attestation !== undefined} busy={busy} onSearch={search} />
          {record && results.starts.length > 0 && (
            <p class="ends">
              <a href="#records" onClick={() => attestation === undefined && reset()}>
                {t('search.back')}
              </a>
            </p>
          )}
        </section>
      )}
      <p role="status">{busy ? t('records.busy') : !record && done === 'erase' && t('records.erase_done')}</p>
      {error && <Trouble error={isHeld ? new Error(t('why.needs_decision')) : error} />}
      {record && outdated && (
        <div class="notice" role="alert">
          <p>{t('records.changed_meanwhile')}</p>
          {outdated.before && <Differences type={record.record_type} before={outdated.before.attributes} after={record.attributes} />}
        </div>
      )}
      {record &&
        !change &&
        drafts.map((kept) => (
          <div key={kept.form} class="notice">
            <p>{t('drafts.of_record', { act: word('act', kindOf(kept)) })}</p>
            <div class="choices">
              <a class="button" href={`#records/${attestation}/${kindOf(kept)}`}>
                {t('drafts.continue')}
              </a>
              <button type="button" class="quiet" onClick={() => discard(kept)}>
                {t('drafts.discard')}
              </button>
            </div>
          </div>
        ))}
      {record && isInWallet && !change && (
        <p class="notice" role="status">
          {t('wallet.sent')}
        </p>
      )}
      {record &&
        !change &&
        warnings.map((sentence) => (
          <p key={sentence} class="notice" role="status">
            {sentence}
          </p>
        ))}
      {record && offer ? (
        <WalletCode
          invitation={offer}
          title={t('wallet.scan')}
          step={(ticket) => offerStep({ ticket })}
          onDone={() => (setOffer(undefined), setIsInWallet(true))}
          onFail={(e) => (setOffer(undefined), setError(e))}
          onCancel={() => setOffer(undefined)}
        >
          <p dir="auto">
            <strong>{whose(record.attributes)}</strong>
          </p>
          <p>
            {t('wallet.digits')}
            <strong class="digits">{offer.tx_code}</strong>
          </p>
        </WalletCode>
      ) : record && change === 'correct' && !corrected ? (
        <section>
          <CorrectForm key={record.id} type={record.record_type} attributes={record.attributes} follows={record.follows} typed={typed.values ?? {}} onType={(values) => type({ values })} onChange={setCorrected} onBack={back} />
        </section>
      ) : record && change ? (
        <Confirm record={record} change={change} corrected={corrected ?? {}} busy={busy} asksWhy={!!about.user} why={typed.why ?? {}} onWhy={(why) => type({ why })} unlinked={!!typed.unlinked} onUnlinked={(unlinked) => type({ unlinked })} isHeld={isHeld} onYes={doIt} onBack={corrected ? () => (setCorrected(undefined), setError(undefined)) : back} />
      ) : record ? (
        <Details about={about} record={record} onAsk={(asked) => (setOutdated(undefined), go({ attestation, change: asked }))} onSave={save} onOffer={makeOffer} onExtended={() => load({ attestation })} done={done} />
      ) : (
        attestation === undefined && (results.records ? <ResultList results={results as Results} onOpen={(chosen) => attempt(() => open(chosen))} onPage={(starts) => attempt(() => turnTo(results.query, starts))} /> : <PrintDay />)
      )}
    </div>
  );
}
