import { useState } from 'preact/hooks';
import { t } from '../words';
import { takePageRequest } from './page_request';
import { Print } from './print';

/** Shows the outcome with which the previous page has finished, if there is one. */
export function LastOutcome() {
  const [outcome] = useState(() => takePageRequest('outcome'));
  if (!outcome) return null;
  const { said, warnings = [], toPrint } = outcome;
  return (
    <div class="outcome">
      <div role="alert">
        <p>{said}</p>
        {warnings.map((sentence) => (
          <p key={sentence} class="notice">
            {sentence}
          </p>
        ))}
      </div>
      {typeof toPrint === 'number' && <Print label={t('records.print')} attestations={[String(toPrint)]} name={String(toPrint)} />}
    </div>
  );
}
