// Whether a correction is an adoption, and what the ledger shows in each case.
import { t } from '../words';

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

export function SayCorrectionKind({ of }: { of: Options }) {
  return (
    <p class="notice">
      <strong>{t(`records.${kindIn(of)}`)}</strong>
      <br />
      {t(`records.${kindIn(of)}_shows`)}
    </p>
  );
}
