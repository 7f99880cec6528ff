// Fields with their errors, and the summary of these, as in the GOV.UK Design System.
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { hasWords, number, t } from '../words';
import type { Choice } from './choices';

export interface Mistake {
  id: string; // of the field
  label: string;
  sentence: string;
}

/** Why a value that somebody has typed is refused, or odd. */
export function whyOfField(reason: string): string {
  const key = [`field.${reason}`, `why.${reason}`].find(hasWords);
  return t(key ?? 'field.wrong');
}

/** Says why this is no whole number from 1 to `most`, or nothing if it is one. */
export const whyNotInRange = (text: string, most: number) => (/^[1-9]\d*$/.test(text) && Number(text) <= most ? '' : t('field.range', { least: number(1), most: number(most) }));

/** Takes the focus, and leads to each field. */
export function ErrorSummary({ mistakes }: { mistakes: Mistake[] }) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => box.current?.focus(), [mistakes]);
  if (mistakes.length === 0) return null;
  const goTo = (event: Event, id: string) => {
    event.preventDefault();
    const field = document.getElementById(id);
    field?.closest('details')?.setAttribute('open', '');
    field?.focus({ preventScroll: true });
    field?.scrollIntoView({ block: 'center' });
  };
  return (
    <div class="mistakes" role="alert" tabIndex={-1} ref={box}>
      <h2>{t('field.summary')}</h2>
      <ul>
        {mistakes.map(({ id, label, sentence }) => (
          <li key={id + sentence}>
            <a href={'#' + id} onClick={(event) => goTo(event, id)}>
              {label}: {sentence}
            </a>
          </li>
        ))}
      </ul>
    </div>
  );
}

export interface EntryProps {
  id: string;
  label: string;
  hint?: string;
  error?: string;
  /** These stand below the error. */
  doubts?: ComponentChildren;
  value: string;
  onValue: (value: string) => void;
}

const described = ({ id, error }: EntryProps) => ({ 'aria-describedby': `${id}-said`, 'aria-invalid': !!error });

function Remarks({ id, hint, error, doubts }: EntryProps) {
  return (
    <div id={`${id}-said`}>
      {hint && <p class="hint">{hint}</p>}
      {error && <p class="mistake">{error}</p>}
      {doubts}
    </div>
  );
}

function Entry({ of, children }: { of: EntryProps; children: ComponentChildren }) {
  return (
    <div class={of.error ? 'entry wrong' : 'entry'}>
      <label for={of.id}>{of.label}</label>
      <Remarks {...of} />
      {children}
    </div>
  );
}

// Digits as keyboards of the pages' languages have them.
const ZEROS = ['٠', '۰', '০', '๐'].map((zero) => zero.charCodeAt(0));
export function typedDigits(text: string): string {
  return text.trim().replace(/\p{Nd}/gu, (digit) => {
    const zero = ZEROS.find((code) => digit.charCodeAt(0) >= code && digit.charCodeAt(0) < code + 10);
    return zero === undefined ? digit : String(digit.charCodeAt(0) - zero);
  });
}

export function TextEntry(props: EntryProps & { kind?: 'digits' | 'lines' }) {
  const { id, value, kind, onValue } = props;
  const common = { id, value, autocomplete: 'off', spellcheck: false, ...described(props) };
  return (
    <Entry of={props}>
      {kind === 'lines' ? (
        <textarea {...common} rows={3} dir="ltr" onInput={(e) => onValue(e.currentTarget.value)} />
      ) : kind === 'digits' ? (
        <input {...common} class="short" inputMode="numeric" onInput={(e) => onValue(typedDigits(e.currentTarget.value))} />
      ) : (
        <input {...common} dir="auto" maxLength={2000} onInput={(e) => onValue(e.currentTarget.value)} />
      )}
    </Entry>
  );
}

export function Tick({ label, checked, onTick }: { label: string; checked: boolean; onTick: (checked: boolean) => void }) {
  return (
    <p>
      <label>
        <input type="checkbox" checked={checked} onChange={(e) => onTick(e.currentTarget.checked)} /> {label}
      </label>
    </p>
  );
}

/** A value that is none of the choices stays as it is. */
export function ChoiceEntry(props: EntryProps & { choices: Choice[] }) {
  const { id, value, choices, onValue } = props;
  const all: Choice[] = choices.some(([code]) => code === value) ? choices : [...choices, [value, value]];
  return (
    <Entry of={props}>
      <select id={id} value={value} {...described(props)} onChange={(e) => onValue(e.currentTarget.value)}>
        {all.map(([code, name]) => (
          <option key={code} value={code}>
            {name}
          </option>
        ))}
      </select>
    </Entry>
  );
}

/** Three fields, because a part may be unknown. The value is "YEAR-MONTH-DAY", with the parts as they were typed. */
export function DateEntry(props: EntryProps) {
  const { id, label, error, value, onValue } = props;
  const [year = '', month = '', ...rest] = value.split('-');
  const parts = { year, month, day: rest.join('-') };
  const type = (name: string, text: string) => {
    const all = Object.values({ ...parts, [name]: typedDigits(text).replace(/-/g, '') });
    onValue(all.some(Boolean) ? all.join('-') : '');
  };
  return (
    <fieldset class={error ? 'entry wrong' : 'entry'} aria-describedby={`${id}-said`}>
      <legend>{label}</legend>
      <Remarks {...props} />
      <div class="date">
        {(['day', 'month', 'year'] as const).map((name) => (
          <label key={name}>
            {t(`lookup.${name}`)}
            <input
              id={name === 'day' ? id : undefined}
              class={name}
              value={parts[name]}
              inputMode="numeric"
              autocomplete="off"
              aria-invalid={!!error}
              onInput={(e) => type(name, e.currentTarget.value)}
            />
          </label>
        ))}
      </div>
    </fieldset>
  );
}
