// Whether a correction is an adoption, and what the ledger shows in each case.
import { allSlotsOf, labelOf } from '../parts/catalogue';
import { Value } from '../parts/comparison';
import { t } from '../words';
import type { Values } from './draft';

interface Options {
  adoption?: boolean;
  unlinked?: boolean;
}

const KINDS = ['ordinary', 'adoption', 'unlinked'] as const;
const kindIn = ({ adoption, unlinked }: Options) => (unlinked ? 'unlinked' : adoption ? 'adoption' : 'ordinary');

export function AskCorrectionKind({ of, onChange }: { of: Options; onChange: (options: Options) => void }) {
  return (
    <fieldset class="ticks bare explained">
      <legend>{t('records.kind')}</legend>
      {KINDS.map((kind) => (
        <label key={kind}>
          <input type="radio" name="kind" value={kind} checked={kind === kindIn(of)} onChange={() => onChange({ adoption: kind === 'adoption', unlinked: kind === 'unlinked' })} />
          <span>
            <strong>{t(`records.${kind}`)}</strong> <span class="hint">{t(`records.${kind}_shows`)}</span>
          </span>
        </label>
      ))}
    </fieldset>
  );
}

interface LeftoversProps {
  type: string;
  names: string[];
  values: Values;
  staying: string[];
  onStaying: (names: string[]) => void;
}
/** Lists the values of a replaced name or parent that an adoption would keep. The clerk ticks those that stay. */
export function AskLeftovers({ type, names, values, staying, onStaying }: LeftoversProps) {
  if (names.length === 0) return null;
  const toggle = (name: string) => onStaying(staying.includes(name) ? staying.filter((other) => other !== name) : [...staying, name]);
  return (
    <fieldset class="ticks bare explained">
      <legend>{t('records.leftovers')}</legend>
      {names.map((name) => (
        <label key={name}>
          <input type="checkbox" id={`stays-${name}`} checked={staying.includes(name)} onChange={() => toggle(name)} />
          <span>
            {labelOf(name)}: <Value side={{ title: '', type, attributes: values }} slot={allSlotsOf(type).find((slot) => slot.name === name)!} />
          </span>
        </label>
      ))}
    </fieldset>
  );
}

export function SayCorrectionKind({ of }: { of: Options }) {
  return (
    <p class="notice">
      <strong>{t(`records.${kindIn(of)}`)}</strong>
      <br />
      {t(`records.${kindIn(of)}_shows`)}
    </p>
  );
}
