import { useEffect, useState } from 'preact/hooks';
import { provincesOf } from '../desk';
import { day, language, t, word } from '../words';
import { labelOf } from './catalogue';
import { type Choice, countries } from './choices';
import { typedDigits } from './form';
import type { Said } from './lookup_rules';
import { SelectField } from './select_field';

/** What the officer has typed. */
export interface Typed {
  given_name: string;
  family_name: string;
  day: string;
  month: string;
  year: string;
  sex: string;
  country: string; // in two letters
  birth_country: string; // the same as records have it; empty until the desk has said it
  birth_subdivision: string;
}
export const NOTHING: Typed = {
  given_name: '',
  family_name: '',
  day: '',
  month: '',
  year: '',
  sex: '',
  country: '',
  birth_country: '',
  birth_subdivision: '',
};

const two = (part: string) => part.padStart(2, '0');

/** "2018-02-09", or only what is known of it: "2018-XX-XX". */
const dateOf = (typed: Typed) => `${typed.year}-${typed.month ? two(typed.month) : 'XX'}-${typed.day ? two(typed.day) : 'XX'}`;

export function saidBy(typed: Typed): Said {
  const { given_name, family_name, sex, birth_country, birth_subdivision } = typed;
  return { given_name: given_name.trim(), family_name: family_name.trim(), birth_date: dateOf(typed), sex, birth_country, birth_subdivision };
}

interface Props {
  typed: Typed;
  onType: (change: Partial<Typed>) => void;
}

function Name({ name, typed, onType, needed }: Props & { name: 'given_name' | 'family_name'; needed: boolean }) {
  return (
    <div class="field">
      <label for={name}>{labelOf(name)}</label>
      <input
        id={name}
        value={typed[name]}
        required={needed}
        dir="auto"
        autocomplete="off"
        spellcheck={false}
        onInput={(e) => onType({ [name]: e.currentTarget.value })}
      />
    </div>
  );
}

/** Three fields, because a part may be unknown, and because browsers write 3 June as 06/03 or as 03/06. */
function BirthDate({ typed, onType }: Props) {
  const part = (name: 'day' | 'month' | 'year', digits: number, needed: boolean) => (
    <label>
      {t(`lookup.${name}`)}
      <input
        value={typed[name]}
        required={needed}
        inputMode="numeric"
        pattern={`[0-9]{${name === 'year' ? 4 : 1},${digits}}`}
        maxLength={digits}
        size={digits}
        autocomplete="off"
        onInput={(e) => onType({ [name]: typedDigits(e.currentTarget.value) })}
      />
    </label>
  );
  return (
    <div class="field" role="group" aria-labelledby="birth_date">
      <span id="birth_date">
        {labelOf('birth_date')} <span class="hint">{t('lookup.unknown')}</span>
      </span>
      <div class="date">
        {part('day', 2, false)}
        {part('month', 2, typed.day !== '')}
        {part('year', 4, true)}
        {typed.year.length === 4 && typed.month && <span class="hint">{day(dateOf(typed))}</span>}
      </div>
    </div>
  );
}

const NONE: Choice = ['', '—'];
const SEXES = ['F', 'M', 'X'].map((sex): Choice => [sex, word('value', sex)]);
const COUNTRIES = countries().filter(([code]) => code.length === 2);

/** A person who has no papers, as the officer hears it. */
export function PersonFields({ typed, onType }: Props) {
  const [provinces, setProvinces] = useState<Choice[]>([]);
  useEffect(() => {
    let over = false;
    const show = async () => {
      setProvinces([]);
      if (!typed.country) return;
      const { country, provinces: names } = await provincesOf(typed.country, language);
      if (over) return;
      onType({ birth_country: country });
      setProvinces(Object.entries(names).sort(([, a], [, b]) => a.localeCompare(b, language)));
    };
    show().catch(() => over || onType({ birth_country: typed.country })); // then only the province cannot be chosen
    return () => void (over = true);
  }, [typed.country]);
  return (
    <>
      <Name name="given_name" typed={typed} onType={onType} needed={!typed.family_name.trim()} />
      <Name name="family_name" typed={typed} onType={onType} needed={false} />
      <BirthDate typed={typed} onType={onType} />
      <SelectField id="sex" label={labelOf('sex')} value={typed.sex} needed choices={[NONE, ...SEXES]} onChoose={(sex) => onType({ sex })} />
      <SelectField
        id="birth_country"
        label={labelOf('birth_country')}
        value={typed.country}
        choices={[NONE, ...COUNTRIES]}
        onChoose={(country) => onType({ country, birth_country: '', birth_subdivision: '' })}
      />
      {provinces.length > 0 && (
        <SelectField
          id="birth_subdivision"
          label={labelOf('birth_subdivision')}
          value={typed.birth_subdivision}
          choices={[NONE, ...provinces]}
          onChoose={(birth_subdivision) => onType({ birth_subdivision })}
        />
      )}
    </>
  );
}
