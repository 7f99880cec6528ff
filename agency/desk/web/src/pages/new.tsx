// One new record: a form, a confirmation, and the certificate.
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { type About, DeskError, isAway, issuedTypes, type Json, newFile, read, send } from '../desk';
import { useAttempt } from '../parts/attempt';
import { Attributes } from '../parts/attributes';
import { Busy } from '../parts/busy';
import { labelOf, numberOf, typedIn, whose } from '../parts/catalogue';
import { takePageRequest } from '../parts/page_request';
import { ChoiceEntry, ErrorSummary, type Mistake, TextEntry, Tick, whyOfField } from '../parts/form';
import { Heading } from '../parts/heading';
import { Print } from '../parts/print';
import { attributesOf, type Draft, fieldsOf, RecordFields } from '../parts/record_fields';
import { whyNoPeriod } from '../parts/retention';
import { Trouble } from '../parts/trouble';
import { contentOf, discardDraft, kindOf, loadDrafts, saveDraft } from '../parts/drafts';
import { subjectOfNew } from '../parts/unfinished';
import { callWithVault, Passphrase, runWithVault } from '../parts/vault';
import { number, t, word } from '../words';
import { evidenceIn } from '../parts/cases';

interface Problem {
  attribute: string;
  reason: string;
  sentence: string;
}
/** As `records add` gives it. */
interface Added {
  attestation_number: number | null;
  keep_years: number;
  agency_years: number;
  same_person: string | null;
  attributes: Draft;
  refusals: Problem[];
  warnings: Problem[];
}

/** What a clerk chooses beside the attributes. */
interface Choices {
  restricted: boolean;
  years?: string;
}

// What an office's next record will have, too.
const STAYS = /^(registration_office|issuing_\w+|granting_\w+)$/;
interface Form {
  type: string;
  draft: Draft;
  chosen?: Choices;
}
// What the form has when somebody comes back from another page, and the name of its draft.
let last: Form = { type: '', draft: {} };
const newName = () => `new ${newFile('').slice(0, -1)}`;
let draftName = newName();
const isBegun = () => Object.entries(last.draft).some(([name, value]) => value && name !== 'registration_date' && !STAYS.test(name));

function today(): string {
  const now = new Date();
  return `${now.getFullYear()}-${now.getMonth() + 1}-${now.getDate()}`;
}

async function add(type: string, draft: Draft, options: Record<string, string | boolean>): Promise<Added> {
  const file = await send(JSON.stringify(attributesOf(type, draft)), 'json');
  return (await runWithVault({ command: 'records add', words: [file], options: { type, ...options } })).objects[0];
}

/** Whether the vault has the record. An outage may also begin before that. */
async function isUnsent(type: string, { attributes }: Added): Promise<boolean> {
  const { unsent } = (await runWithVault({ command: 'records waiting' })).objects[0];
  return !!unsent?.records.some((one: Json) => one.record_type === type && one.attributes[numberOf(type)] === attributes[numberOf(type)]);
}

const isHeld = ({ refusals }: Added) => refusals.length === 1 && refusals[0].reason === 'needs_decision';

/** As the certificate has it. */
const printedNumber = (typed: string) => typed.trim().replace(/\s+/g, ' ');

/** In the order of the form. What is wrong with the whole record is about its number. */
function mistakesOf(type: string, problems: Problem[]): Mistake[] {
  const names = fieldsOf(type).map(({ name }) => name);
  const all = problems.map(({ attribute, reason }) => {
    const id = names.includes(attribute) ? attribute : numberOf(type);
    return { id, label: labelOf(attribute || id), sentence: whyOfField(reason) };
  });
  return all.sort((a, b) => names.indexOf(a.id) - names.indexOf(b.id));
}

interface ConfirmProps {
  type: string;
  typedNumber: string;
  checked: Added;
  busy: boolean;
  mayRestrict: boolean;
  chosen?: Choices;
  onChoose: (chosen: Choices) => void;
  onYes: (years: string, restricted: boolean) => void;
  onBack: () => void;
}
function Confirm({ type, typedNumber, checked, busy, mayRestrict, chosen, onChoose, onYes, onBack }: ConfirmProps) {
  const { restricted = false, years = String(checked.keep_years || '') } = chosen ?? {};
  const [isDecided, setDecided] = useState(!isHeld(checked));
  const [mistakes, setMistakes] = useState<Mistake[]>([]);
  const record = useMemo(() => ({ ...typedIn(type, checked.attributes), [numberOf(type)]: printedNumber(typedNumber) }), [checked]);
  const warnings = mistakesOf(type, checked.warnings);
  const submit = (event: Event) => {
    event.preventDefault();
    if (!whyNoPeriod(years)) onYes(years, restricted);
    else setMistakes([{ id: 'years', label: t('register.years'), sentence: whyNoPeriod(years) }]);
  };
  const askYears = <TextEntry id="years" kind="digits" label={t('register.years')} hint={t('new.years_hint')} error={mistakes[0]?.sentence} value={years} onValue={(typed) => onChoose({ restricted, years: typed })} />;
  return (
    <form noValidate onSubmit={submit}>
      <Heading>{t('new.check')}</Heading>
      <ErrorSummary mistakes={mistakes} />
      {checked.attestation_number !== null && <p class="notice">{t('new.known')}</p>}
      {isHeld(checked) && (
        <div class="notice">
          <p>{t('why.needs_decision')}</p>
          <p>{evidenceIn(checked.refusals[0].sentence)}</p>
          <Tick label={t('held.checked')} checked={isDecided} onTick={setDecided} />
        </div>
      )}
      {checked.same_person && (
        <div class="notice">
          <h2>{t('register.twice')}</h2>
          <p>{t('new.twice', { number: `\u2066${checked.same_person}\u2069` })}</p>
        </div>
      )}
      {warnings.length > 0 && (
        <div class="notice">
          <h2>{t('register.warnings')}</h2>
          {warnings.map(({ label, sentence }) => (
            <p key={label + sentence}>
              <strong>{label}</strong>: {sentence}
            </p>
          ))}
        </div>
      )}
      <p>{word('type', type)}</p>
      <Attributes type={type} of={record} />
      {checked.agency_years > 0 && chosen?.years === undefined ? <p>{t('new.years', { years: number(checked.agency_years) })}</p> : askYears}
      {(mayRestrict || restricted) && type !== 'protection_status' && <Tick label={t('records.restrict')} checked={restricted} onTick={(ticked) => onChoose({ ...chosen, restricted: ticked })} />}
      {restricted && <p class="hint">{t(type === 'birth' && checked.attestation_number === null ? 'records.not_findable' : 'records.restrict_what')}</p>}
      <div class="choices ends">
        <button disabled={busy || !isDecided}>{t('new.yes')}</button>
        <button type="button" class="quiet" disabled={busy} onClick={onBack}>
          {t('lookup.change')}
        </button>
      </div>
    </form>
  );
}

function Done({ type, added, onNext }: { type: string; added: Added; onNext: () => void }) {
  const printer = useRef<HTMLDivElement>(null);
  useEffect(() => printer.current?.querySelector('button')?.click(), []); // the confirmation has asked for the print, too
  const attestation = String(added.attestation_number);
  return (
    <>
      <div class="done">
        <Heading>{t('new.done')}</Heading>
        <p>
          <bdi>{whose(added.attributes)}</bdi> · {word('type', type)}
        </p>
      </div>
      <div ref={printer}>
        <Print label={t('records.print')} attestations={[attestation]} name={`${added.attributes[numberOf(type)]}-${attestation}`} />
      </div>
      <button type="button" class="quiet" onClick={onNext}>
        {t('new.next')}
      </button>
    </>
  );
}

export function New({ about }: { about: About }) {
  const [types, setTypes] = useState<string[]>();
  const [{ type, draft, chosen }, setForm] = useState(last);
  const [mistakes, setMistakes] = useState<Mistake[]>([]);
  const [checked, setChecked] = useState<Added>();
  const [added, setAdded] = useState<Added>();
  const { busy, error, setError, attempt } = useAttempt();
  const settles = useRef<string>(); // the item of the start page that the form was filled from
  const fill = (form: Form) => setForm((last = form));
  const change = (part: Partial<Form>) => {
    fill({ ...last, ...part });
    if (isBegun()) saveDraft(draftName, last, subjectOfNew(last.type, last.draft));
    else void discardDraft(draftName);
  };

  const refuses = (of: string, { refusals }: Added) => (setMistakes(mistakesOf(of, refusals)), refusals.length > 0);
  const check = async () => {
    const found = await add(last.type, last.draft, { check: true });
    if (isHeld(found)) setMistakes([]);
    if (isHeld(found) || !refuses(last.type, found)) setChecked(found);
  };
  const begin = async () => {
    const requested = takePageRequest('new');
    const issues = await issuedTypes();
    if (requested && 'refused' in requested) {
      const out = newFile('json');
      const [{ restricted, keep_years: years }] = (await callWithVault('records refused', { refused: requested.refused, out })).refused;
      draftName = newName();
      fill({ type: requested.type, draft: JSON.parse(await (await read(out)).text()), chosen: { restricted, years: years ? String(years) : undefined } });
      settles.current = `refused-${requested.refused}`;
    } else if (requested || !last.type) {
      const kept = (await loadDrafts(callWithVault)).find((one) => (requested ? one.form === requested.form : kindOf(one) === 'new'));
      draftName = kept?.form ?? newName();
      settles.current = undefined;
      fill({ type: issues[0] ?? '', draft: { registration_date: today() }, ...(kept && contentOf<Form>(kept)) });
    }
    setTypes(issues);
    if (settles.current) await check();
  };
  useEffect(() => void attempt(begin), []);

  const publish = (years: string, restricted: boolean) =>
    attempt(async () => {
      const done = await add(type, draft, { yes: true, 'keep-years': years, restricted, ...(isHeld(checked!) && { decide: 'valid' }) }).catch(async (e: DeskError) => {
        const failure = isAway(e) && e.reason !== 'database_unavailable' && e.reason !== 'vault_behind' ? new DeskError(e.message, e.code, (await isUnsent(type, checked!)) ? 'unsent' : 'not_sent') : e;
        if (['approval_needed', 'unsent'].includes(failure.reason)) next(); // the start page keeps the record
        throw failure;
      });
      setChecked(undefined);
      if (refuses(type, done)) return;
      if (settles.current) await callWithVault('records waiting', { dismiss: [settles.current], without_records: true });
      next();
      setAdded(done);
    });
  const next = () => {
    settles.current = undefined;
    void discardDraft(draftName);
    draftName = newName();
    setChecked(undefined);
    fill({ type, draft: { ...Object.fromEntries(Object.entries(draft).filter(([name]) => STAYS.test(name))), registration_date: today() } });
  };
  const isAsked = (error as DeskError | undefined)?.reason === 'approval_needed';
  const isKept = (error as DeskError | undefined)?.reason === 'unsent';

  return (
    <div aria-busy={busy}>
      <Passphrase />
      <section>
        {isAsked || isKept ? (
          <>
            <Heading>{t(isKept ? 'new.kept' : 'new.asked')}</Heading>
            <p>{t(isKept ? 'new.kept_next' : 'new.asked_next')}</p>
            <button type="button" class="quiet" onClick={() => setError(undefined)}>
              {t('new.next')}
            </button>
          </>
        ) : added ? (
          <Done type={type} added={added} onNext={() => setAdded(undefined)} />
        ) : checked ? (
          <Confirm
            type={type}
            typedNumber={draft[numberOf(type)]}
            checked={checked}
            busy={busy}
            mayRestrict={!!about.user?.office}
            chosen={chosen}
            onChoose={(now) => change({ chosen: now })}
            onYes={publish}
            onBack={() => setChecked(undefined)}
          />
        ) : (
          <form noValidate onSubmit={(event) => (event.preventDefault(), void attempt(check))}>
            <Heading>{t('menu.new')}</Heading>
            <ErrorSummary mistakes={mistakes} />
            {types?.length === 0 && <p>{t('field.record_type_not_allowed')}</p>}
            {types && type && (
              <>
                <ChoiceEntry
                  id="record-type"
                  label={t('register.type')}
                  value={type}
                  choices={types.map((one) => [one, word('type', one)])}
                  onValue={(one) => (setMistakes([]), change({ type: one, chosen: { restricted: !!chosen?.restricted } }))}
                />
                <RecordFields type={type} draft={draft} mistakes={mistakes} onType={(typed) => change({ draft: { ...last.draft, ...typed } })} />
                <div class="choices ends">
                  <button disabled={busy}>{t('records.go_on')}</button>
                  {isBegun() && (
                    <button type="button" class="quiet" onClick={() => confirm(t('drafts.discard_asks')) && (setMistakes([]), next())}>
                      {t('drafts.discard')}
                    </button>
                  )}
                </div>
              </>
            )}
          </form>
        )}
      </section>
      <Busy busy={busy} />
      {error && !isAsked && !isKept && <Trouble error={error} />}
    </div>
  );
}
