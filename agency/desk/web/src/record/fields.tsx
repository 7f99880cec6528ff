// The fields of a record of any type, from the catalogue.
import { useEffect, useState } from 'preact/hooks';
import type { RequestOf } from '../call';
import { provincesOf } from '../desk';
import type { RecordView } from '../operations';
import { asRegistered, labelOf, labelOfValue, numberOf, OTHER_SCRIPT, type Slot, slotsOf } from '../parts/catalogue';
import { type Choice, countriesFor, twoLetters } from '../parts/choices';
import { ChoiceEntry, DateEntry, type EntryProps, type Mistake, TextEntry, Tick } from '../parts/form';
import { language, readableName, t } from '../words';
import { attributesIn, type Values } from './draft';

const NONE: Choice = ['', '—'];
const PLACES = [NONE, ...countriesFor('country')];
const NATIONALITIES = [NONE, ...countriesFor('nationality')];
// Optional attributes that most records have. The others are folded away.
const USUAL = /^(party_\d_|mother_|father_)?(family|given)_name$|(birth|expiry|issue)_date$|^(birth|death|marriage)_(country|subdivision|place)$|^(nationality|registration_office|category|passport_mrz)$/;
const IN_PASSPORT_ZONE = /^(family_name_latin|birth_date|sex|passport_state|passport_number)$/;

/** Those that a person can type. A chip's hashes come only from a table. */
export const fieldsOf = (type: string) => slotsOf(type).filter((slot) => slot.type !== 'bytes' && slot.name !== 'hash_algorithm');

/** The value of a DateEntry as the program takes it, with XX for the unknown parts. */
export const asDate = (text: string) => text.split('-').map((part, i) => (i === 0 ? part : part ? part.padStart(2, '0') : 'XX')).join('-');

/** As the program takes them: without what is empty. */
export function attributesOf(type: string, draft: Values): Values {
  const filled = fieldsOf(type).filter(({ name }) => draft[name]?.trim());
  return Object.fromEntries(filled.map(({ name, type: of }) => [name, of.endsWith('date') ? asDate(draft[name]) : draft[name].trim()]));
}

/** Returns a record's values as a clerk would type them, and so without the Latin names that follow by themselves. */
export function asTyped(record: RecordView): Values {
  const values = asRegistered(record);
  const typed = ({ name, type }: Slot, value = values[name]) => {
    if (type === 'country') return twoLetters(value) ?? value;
    if (type === 'latin_name') return readableName(value);
    return type.endsWith('date') ? value.replace(/-XX/g, '-') : value;
  };
  const slots = fieldsOf(record.record_type).filter(({ name }) => values[name] && !record.follows.includes(name));
  return Object.fromEntries(slots.map((slot) => [slot.name, typed(slot)]));
}

/** Erasing a record with this number also removes the draft. */
export const subjectOfNew = (request: RequestOf<'records add'>) => ({ type: request.type, number: attributesIn(request)[numberOf(request.type!)]?.trim() });

/** By its name, once the country is chosen. */
function Province({ country, ...props }: EntryProps & { country: string }) {
  const [names, setNames] = useState<Choice[]>([]);
  useEffect(() => {
    let over = false;
    setNames([]);
    const show = ({ provinces }: { provinces: Values }) => over || setNames(Object.entries(provinces).sort(([, a], [, b]) => a.localeCompare(b, language)));
    if (country.length === 2) provincesOf(country, language).then(show, () => {}); // then no province can be chosen
    return () => void (over = true);
  }, [country]);
  return <ChoiceEntry {...props} hint={country ? undefined : t('new.country_first')} choices={[NONE, ...names]} />;
}

/** A doubt about the value of a field. */
export interface FieldDoubt extends Mistake {
  isAccepted: boolean;
  onTick: (isAccepted: boolean) => void;
}

interface Props {
  type: string;
  draft: Values;
  mistakes: Mistake[];
  doubts: FieldDoubt[];
  onType: (change: Values) => void;
}

function SlotEntry({ slot, type, draft, mistakes, doubts, onType }: Props & { slot: Slot }) {
  const { name } = slot;
  const isInZone = !!draft.passport_mrz?.trim() && type === 'visa' && IN_PASSPORT_ZONE.test(name);
  const label = slot.presence === 'required' && !isInZone ? t('new.required', { label: labelOf(name) }) : labelOf(name);
  const error = mistakes.filter(({ id }) => id === name).map(({ sentence }) => sentence).join(' ');
  const ticks = doubts.filter(({ id }) => id === name).map(({ sentence, isAccepted, onTick }) => (
    <div key={sentence} class="notice brief" role="group" aria-label={sentence}>
      <p>{sentence}</p>
      <Tick label={t('doubt.tick')} checked={isAccepted} onTick={onTick} />
    </div>
  ));
  const props: EntryProps = { id: name, label, error, doubts: ticks, value: draft[name] ?? '', onValue: (value) => onType({ [name]: value }) };
  const country = name.replace(/subdivision$/, 'country');
  if (slot.values) return <ChoiceEntry {...props} choices={[NONE, ...slot.values.map((one): Choice => [one, labelOfValue(slot, one)])]} />;
  if (slot.type === 'country')
    return <ChoiceEntry {...props} choices={name.endsWith('nationality') ? NATIONALITIES : PLACES} value={twoLetters(props.value) ?? props.value} onValue={(value) => onType({ [name.replace(/country$/, 'subdivision')]: '', [name]: value })} />;
  if (country !== name && fieldsOf(type).some((other) => other.name === country))
    return <Province {...props} country={draft[country]?.length === 2 ? draft[country] : props.value.slice(0, 2)} />;
  if (slot.type.endsWith('date')) return <DateEntry {...props} hint={slot.type === 'date' ? undefined : t(slot.presence === 'required' ? 'new.unknown_part' : 'lookup.unknown')} />;
  if (name.endsWith('family_name')) return <TextEntry {...props} hint={t('new.whole_name')} />;
  if (name === 'passport_mrz') return <TextEntry {...props} kind="lines" hint={t('new.passport_mrz')} />;
  return <TextEntry {...props} kind={slot.type === 'mrz' ? 'lines' : slot.type === 'integer' ? 'digits' : undefined} />;
}

export function RecordFields(props: Props) {
  const { type, draft, mistakes, doubts } = props;
  const slots = fieldsOf(type);
  // The Latin form of a name is asked for where it cannot follow by itself.
  const isUsual = ({ name, presence }: Slot) =>
    name.endsWith('_latin') ? OTHER_SCRIPT.test(draft[name.replace('_latin', '')] ?? '') : presence === 'required' || USUAL.test(name);
  const lastOfPerson = slots.map(({ name }) => /^(party_2_)?personal_number$/.test(name)).lastIndexOf(true);
  const groupOf = (slot: Slot) => (/^(mother|father)_/.test(slot.name) ? 'parents' : slots.indexOf(slot) > lastOfPerson ? 'record' : type === 'marriage' ? 'spouses' : 'person');
  const show = (slot: Slot) => <SlotEntry key={slot.name} slot={slot} {...props} />;
  // A passport's zone comes first, because it saves typing the person.
  const zone = slots.find(({ name }) => name === 'passport_mrz');
  const others = slots.filter((slot) => !isUsual(slot));
  const hasOthers = others.some(({ name }) => draft[name] || [...mistakes, ...doubts].some(({ id }) => id === name));
  return (
    <>
      {zone && show(zone)}
      {(['person', 'spouses', 'parents', 'record'] as const).map((group) => {
        const mine = slots.filter((slot) => isUsual(slot) && slot !== zone && groupOf(slot) === group);
        return (
          mine.length > 0 && (
            <div key={group}>
              <h2>{t(`new.${group}`)}</h2>
              <div class="field-grid">{mine.map(show)}</div>
            </div>
          )
        );
      })}
      <details ref={(box) => void (hasOthers && box?.setAttribute('open', ''))}>
        <summary>{t('new.more')}</summary>
        <div class="field-grid">{others.map(show)}</div>
      </details>
    </>
  );
}
