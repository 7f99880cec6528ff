// Registers one record. "#new" is always an empty form, and "#new/ID" continues a draft.
import { useEffect, useRef, useState } from 'preact/hooks';
import type { ReplyOf, RequestOf } from '../call';
import { type About, type DeskError, isAway, issuedTypes, newFile, read } from '../desk';
import { Action } from '../parts/actions';
import { useLoad } from '../parts/attempt';
import { Attributes } from '../parts/attributes';
import { numberOf, typedIn, whose } from '../parts/catalogue';
import { twoLetters } from '../parts/choices';
import { loadDrafts } from '../parts/drafts';
import { ChoiceEntry, type Mistake, TextEntry, Tick } from '../parts/form';
import { Heading } from '../parts/heading';
import { addressParts, finishAt, takePageRequest } from '../parts/page_request';
import { Print } from '../parts/print';
import { whyNoPeriod } from '../parts/retention';
import { Trouble } from '../parts/trouble';
import { callWithVault } from '../parts/vault';
import { addressOfDraft, attributesIn, type Call, callIn, newFormName, useDraft, type Values } from '../record/draft';
import { attributesOf, subjectOfNew } from '../record/fields';
import { RecordForm, useNeedsApproval } from '../record/form';
import { number, t, word } from '../words';

type Added = ReplyOf<'records add'>;
/** The record is registered, or else it waits for an approval, for the network, or as a draft. */
type Ending = { type: string; added: Added } | 'asked' | 'kept' | 'drafted';

// An office's next record has the same type and issuer as its last.
const STAYS = /^(registration_office|issuing_\w+|granting_\w+)$/;
let last: { type?: string; values?: Values } = {};

/** Only the event's own country is proposed: somebody who dies here may have been born anywhere. */
function defaultsFor(type: string, { agency, user }: About): Values {
  const now = new Date();
  const country = twoLetters(agency.split('-')[0]) ?? '';
  const today = `${now.getFullYear()}-${now.getMonth() + 1}-${now.getDate()}`;
  return { registration_date: today, registration_office: user?.office?.name ?? '', [`${type}_country`]: country, issuing_state: country, ...last.values };
}

interface Begun {
  types: string[];
  form: string;
  first: Call<RequestOf<'records add'>>;
  /** The form was filled from this refused record. */
  refused?: number;
}
async function begin(about: About): Promise<Begun> {
  const requested = takePageRequest('new');
  const [, id] = addressParts();
  const types = await issuedTypes();
  const fresh = (request: RequestOf<'records add'>) => ({ types, form: newFormName(), first: { operation: 'records add', request } });
  if (requested) {
    const { refused, type } = requested;
    const out = newFile('json');
    const [{ restricted, keep_years: years }] = (await callWithVault('records refused', { refused, out })).refused;
    return { ...fresh({ type, attributes: await (await read(out)).text(), restricted, keep_years: years || null }), refused };
  }
  // This also asks for the vault's passphrase, without which no draft can be saved.
  const kept = (await loadDrafts(callWithVault)).find(({ form }) => addressOfDraft(form, null) === `new/${id}`);
  if (kept) return { types, form: kept.form, first: callIn(kept.text) };
  const type = last.type ?? types[0];
  return fresh({ type, attributes: JSON.stringify(defaultsFor(type, about)) });
}

function NewRecord({ about, begun: { types, form, first, refused }, onEnd }: { about: About; begun: Begun; onEnd: (ending: Ending) => void }) {
  const draft = useDraft('records add', form, first, subjectOfNew);
  const { type = types[0], restricted = false, keep_years: chosenYears, decide } = draft.request;
  const values = attributesIn(draft.request);
  const needsApproval = useNeedsApproval(about.user && 'publish');
  const [typedYears, setTypedYears] = useState(chosenYears ? String(chosenYears) : undefined);
  useEffect(() => history.replaceState(null, '', `#${addressOfDraft(form, null)}`), []);
  const fill = (part: Values, more: RequestOf<'records add'> = {}) => draft.change({ attributes: JSON.stringify({ ...values, ...part }), decide: '', ...more });
  const chooseType = (next: string) => {
    const country = `${next}_country`;
    setTypedYears(undefined);
    fill({ [`${type}_country`]: '', [`${type}_subdivision`]: '', [country]: values[country] || defaultsFor(next, about)[country] }, { type: next, keep_years: null, accept_doubts: [] });
  };
  const add = (more: RequestOf<'records add'>) => callWithVault('records add', { ...draft.request, attributes: JSON.stringify(attributesOf(type, values)), ...more }, draft.why);
  // Unless the clerk has chosen otherwise, a person whose other record is hidden stays hidden.
  const check = async () => {
    const checked = await add({ check: true, decide: '' });
    if (checked.against?.restricted && about.user?.office && draft.request.restricted === undefined) draft.change({ restricted: true });
    return checked;
  };
  const yearsFor = (checked: Added) => typedYears ?? String(checked.keep_years || '');
  const endingAfter = (error: DeskError): Ending => {
    if (error.reason === 'approval_needed') return 'asked';
    if (!isAway(error) || ['database_unavailable', 'vault_behind', 'no_vault'].includes(error.reason)) throw error;
    return error.reason === 'unsent' ? 'kept' : 'drafted';
  };
  const submit = async (checked: Added) => {
    const years = yearsFor(checked);
    if (whyNoPeriod(years)) return [{ id: 'years', label: t('register.years'), sentence: whyNoPeriod(years) }];
    const sent = add({ yes: true, keep_years: Number(years), decide: checked.objections ? decide : '' });
    const ending = await sent.then((added) => ({ type, added }), endingAfter);
    if (typeof ending === 'object' && !ending.added.ok) return ending.added;
    if (typeof ending === 'object' && refused) await callWithVault('records waiting', { dismiss: [`refused-${refused}`], without_records: true });
    await (ending === 'drafted' ? draft.store() : draft.discard());
    last = { type, values: Object.fromEntries(Object.entries(values).filter(([name]) => STAYS.test(name))) };
    onEnd(ending);
  };
  const typeYears = (years: string) => {
    setTypedYears(years);
    draft.change({ keep_years: whyNoPeriod(years) ? null : Number(years) });
  };
  const answers = (checked: Added, attributes: Values, mistakes: Mistake[]) => (
    <>
      {checked.attestation_number !== null && <p class="notice">{t('new.known')}</p>}
      {checked.against?.record_type !== type && (
        <>
          <p>{word('type', type)}</p>
          <Attributes type={type} of={typedIn(type, attributes)} />
        </>
      )}
      {checked.agency_years > 0 && typedYears === undefined ? (
        <p>{t('new.years', { years: number(checked.agency_years) })}</p>
      ) : (
        <TextEntry id="years" kind="digits" label={t('register.years')} hint={t('new.years_hint')} error={mistakes[0]?.sentence} value={yearsFor(checked)} onValue={typeYears} />
      )}
      {(about.user?.office || restricted) && type !== 'protection_status' && <Tick label={t('records.restrict')} checked={restricted} onTick={(ticked) => draft.change({ restricted: ticked })} />}
      {restricted && <p class="hint">{t(type === 'birth' && checked.attestation_number === null ? 'records.not_findable' : 'records.restrict_what')}</p>}
    </>
  );
  return (
    <RecordForm
      titles={{ fields: t('menu.new'), answers: t('new.check'), submit: t('new.yes') }}
      lead={<ChoiceEntry id="record-type" label={t('register.type')} value={type} choices={types.map((one) => [one, word('type', one)])} onValue={chooseType} />}
      type={type}
      values={values}
      onType={fill}
      accepted={draft.request.accept_doubts}
      onAccept={(names) => draft.change({ accept_doubts: names })}
      isDecided={decide === 'valid'}
      onDecide={(isDecided) => draft.change({ decide: isDecided ? 'valid' : '' })}
      checksAtOnce={refused !== undefined}
      check={check}
      answers={answers}
      submit={submit}
      needsApproval={needsApproval}
      draft={draft}
      onDiscarded={() => finishAt('new')}
    />
  );
}

function Registered({ type, added }: { type: string; added: Added }) {
  const printer = useRef<HTMLDivElement>(null);
  useEffect(() => printer.current?.querySelector('button')?.click(), []); // The clerk has asked for the print, too.
  const attestation = String(added.attestation_number);
  return (
    <>
      <div class="done">
        <Heading>{t('new.done')}</Heading>
        <p>
          <bdi>{whose(added.attributes!)}</bdi> · {word('type', type)}
        </p>
      </div>
      <div ref={printer}>
        <Print label={t('records.print')} attestations={[attestation]} name={`${added.attributes![numberOf(type)]}-${attestation}`} />
      </div>
    </>
  );
}

export function New({ about }: { about: About }) {
  const { value: begun, error } = useLoad(() => begin(about));
  const [ending, setEnding] = useState<Ending>();
  if (!begun) return error ? <Trouble error={error} /> : <div aria-busy />;
  if (begun.types.length === 0) return <Trouble error={new Error(t('field.record_type_not_allowed'))} />;
  if (!ending) return <NewRecord about={about} begun={begun} onEnd={setEnding} />;
  return (
    <section>
      {typeof ending === 'object' ? (
        <Registered {...ending} />
      ) : (
        <>
          <Heading>{t(`new.${ending}`)}</Heading>
          <p>{t(`new.${ending}_next`)}</p>
        </>
      )}
      <Action label={t('new.next')} onClick={() => finishAt('new')} />
    </section>
  );
}
