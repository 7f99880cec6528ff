import { t, word } from '../words';
import type { Permission } from './lookup_rules';
import { Office } from './office';
import { SelectField } from './select_field';

/** What the officer has chosen; the rest follows from the country of birth and from what is permitted. */
export interface Choices {
  offices: Record<string, boolean>;
  type: string;
  purpose: string;
}
export const USUAL: Choices = { offices: {}, type: 'birth', purpose: 'registration' };

/** Whom to ask, for which records, and why. */
export interface Wish {
  type: string;
  purpose: string;
  /** Those who would answer. */
  permitted: Permission[];
  offices: string[];
}

const unique = (all: string[]) => [...new Set(all)];
const issuers = (permitted: Permission[]) => unique(permitted.map((p) => p.issuer));
const oneOf = (all: string[], wanted: string) => (all.includes(wanted) ? wanted : (all[0] ?? ''));
export const purposeName = (purpose: string) => word('purpose', purpose);

export function wishOf(all: Permission[], country: string, chosen: Choices): Wish {
  const type = oneOf(all.map((p) => p.type), chosen.type);
  const ofType = all.filter((p) => p.type === type);
  const purpose = oneOf(ofType.map((p) => p.purpose), chosen.purpose);
  const permitted = ofType.filter((p) => p.purpose === purpose);
  const offices = issuers(permitted).filter((id) => chosen.offices[id] ?? id.split('-')[0] === country);
  return { type, purpose, permitted, offices };
}

interface Props {
  all: Permission[];
  wish: Wish;
  onChoose: (change: (chosen: Choices) => Choices) => void;
}

/** Nothing can be chosen that the issuers refuse. */
export function Whom({ all, wish, onChoose }: Props) {
  const { type, purpose, permitted, offices } = wish;
  const ofType = all.filter((p) => p.type === type);
  const tick = (id: string, checked: boolean) => onChoose((chosen) => ({ ...chosen, offices: { ...chosen.offices, [id]: checked } }));
  return (
    <>
      <fieldset class="ticks offices">
        <legend>{t('lookup.offices')}</legend>
        {issuers(permitted).map((id) => (
          <label key={id}>
            <input type="checkbox" checked={offices.includes(id)} onChange={(e) => tick(id, e.currentTarget.checked)} />
            <span>
              <Office id={id} name={permitted.find((p) => p.issuer === id)!.name} />
            </span>
          </label>
        ))}
      </fieldset>
      <p class="hint">{t('lookup.not_listed')}</p>
      <SelectField
        id="purpose"
        label={t('lookup.purpose')}
        value={purpose}
        choices={unique(ofType.map((p) => p.purpose)).map((one) => [one, purposeName(one)])}
        onChoose={(one) => onChoose((chosen) => ({ ...chosen, purpose: one }))}
      />
      <SelectField
        id="type"
        label={t('register.type')}
        value={type}
        choices={unique(all.map((p) => p.type)).map((one) => [one, word('type', one)])}
        onChoose={(one) => onChoose((chosen) => ({ ...chosen, type: one }))}
      />
    </>
  );
}
