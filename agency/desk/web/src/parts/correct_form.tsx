import { useEffect, useState } from 'preact/hooks';
import { Heading } from './heading';
import { inWords } from '../desk';
import { day, language, readableName, t } from '../words';
import { labelOf, labelOfValue, type Slot, slotsOf } from './catalogue';
import { type Choice, countriesFor } from './choices';

interface FieldProps {
  type: string;
  slot: Slot;
  value: string;
}

/** A country by its name. The record has its code in three letters, and the choices have two. */
function Country({ type, slot, value }: FieldProps) {
  const [now, setNow] = useState<Choice>([value, value]);
  useEffect(() => {
    if (value) void inWords(type, { [slot.name]: value }, language).then((said) => setNow([value, said[0]?.rows[0]?.value ?? value]));
  }, [value]);
  return (
    <select id={slot.name} name={slot.name}>
      <option value={now[0]}>{now[1] || '—'}</option>
      {value && <option value="">—</option>}
      {countriesFor(slot.name)
        .filter(([, name]) => name !== now[1])
        .map(([code, name]) => (
          <option key={code} value={code}>
            {name}
          </option>
        ))}
    </select>
  );
}

/** With the month as a word: browsers write 3 June as 06/03 or as 03/06. */
function DateField({ name, value }: { name: string; value: string }) {
  const [now, setNow] = useState(value);
  return (
    <span>
      <input id={name} name={name} type="date" defaultValue={value} onInput={(e) => setNow(e.currentTarget.value)} />
      {now && <span class="hint">{day(now)}</span>}
    </span>
  );
}

function Value({ type, slot, value }: FieldProps) {
  if (slot.type === 'country') return <Country type={type} slot={slot} value={value} />;
  if (!slot.values) {
    const isWhole = !value.includes('X') && (value === '' || value.length === 10); // parts of others are unknown
    if (slot.type.endsWith('date') && isWhole) return <DateField name={slot.name} value={value} />;
    return <input id={slot.name} name={slot.name} defaultValue={value} dir="auto" autocomplete="off" />;
  }
  return (
    <select id={slot.name} name={slot.name} defaultValue={value}>
      {slot.presence !== 'required' && <option value="">—</option>}
      {slot.values.map((one) => (
        <option key={one} value={one} selected={one === value}>
          {labelOfValue(slot, one)}
        </option>
      ))}
    </select>
  );
}

interface Props {
  type: string;
  attributes: Record<string, string>;
  /** What the program finds out from the others. */
  follows: string[];
  /** The values that differ from the record's, as far as they are typed. */
  typed: Record<string, string>;
  onType: (typed: Record<string, string>) => void;
  onChange: (changed: Record<string, string>) => void;
  onBack: () => void;
}

/** A record to be corrected. Attributes that it does not have come last. */
export function CorrectForm({ type, attributes, follows, typed, onType, onChange, onBack }: Props) {
  const [same, setSame] = useState(false);
  const [stale, setStale] = useState<string[]>([]); // Latin names whose originals were changed
  const [earlier] = useState(typed); // The fields keep what is typed from now on.
  const startsOpen = Object.keys(earlier).some((name) => !attributes[name]) || undefined;
  // Nobody types these.
  const slots = slotsOf(type).filter((slot) => slot.type !== 'bytes' && slot.type !== 'mrz' && !follows.includes(slot.name));
  const before = ({ name, type: of }: Slot) => (of === 'latin_name' ? readableName(attributes[name] ?? '') : (attributes[name] ?? ''));
  const show = (slot: Slot) => (
    <div key={slot.name}>
      <div class="field">
        <label for={slot.name}>{labelOf(slot.name)}</label>
        <Value type={type} slot={slot} value={earlier[slot.name] ?? before(slot)} />
      </div>
      {stale.includes(slot.name) && <p class="notice" role="alert">{t('why.latin_name_unchanged')}</p>}
    </div>
  );
  const changedIn = (form: HTMLFormElement): Record<string, string> => {
    const fields = new FormData(form);
    const valueOf = ({ name }: Slot) => String(fields.get(name) ?? '').trim();
    return Object.fromEntries(slots.filter((slot) => valueOf(slot) !== before(slot)).map((slot) => [slot.name, valueOf(slot)]));
  };
  const submit = (form: HTMLFormElement) => {
    const changed = changedIn(form);
    setSame(Object.keys(changed).length === 0);
    const unchanged = slots.map(({ name }) => name).filter((name) => attributes[name] && !(name in changed) && name.replace(/_latin$/, '') in changed);
    setStale(unchanged);
    const unasked = unchanged.find((name) => !stale.includes(name));
    if (unasked) document.getElementById(unasked)?.focus();
    else if (Object.keys(changed).length > 0) onChange(changed);
  };
  return (
    <form onInput={(event) => onType(changedIn(event.currentTarget))} onSubmit={(event) => (event.preventDefault(), submit(event.currentTarget))}>
      <Heading>
        {t('records.correct_title')}
      </Heading>
      {slots.filter(({ name }) => attributes[name]).map(show)}
      <details open={startsOpen}>
        <summary>{t('records.more_attributes')}</summary>
        {slots.filter(({ name }) => !attributes[name]).map(show)}
      </details>
      <p role="status">{same && t('records.same')}</p>
      <div class="choices">
        <button>{t('records.go_on')}</button>
        <button type="button" class="quiet" onClick={onBack}>
          {t('records.back')}
        </button>
      </div>
    </form>
  );
}
