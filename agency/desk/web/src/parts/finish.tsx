// Finishes an approved request with one click.
import { DeskError, type Json, newFile, read, saveAs } from '../desk';
import { t } from '../words';
import { whose } from './catalogue';
import { whyOfField } from './form';
import { Print } from './print';
import { callWithVault } from './vault';

export interface Finished {
  request: number;
  /** The reply of `records add`, if that was the request. */
  added?: Json;
}

/** A certificate or an export is saved as a file. */
export async function finishRequest(request: number, isPrint: boolean): Promise<Finished> {
  const out = newFile(isPrint ? 'pdf' : 'json');
  const { ok, operation, result }: Json = await callWithVault('clerk finish', { request, out });
  if (!ok) throw new DeskError(whyOfField(result.refusals?.[0]?.reason));
  if (result.file) saveAs(await read(out), `${request}.${isPrint ? 'pdf' : result.as === 'credential' ? 'json' : 'txt'}`);
  return { request, added: operation === 'records add' ? result : undefined };
}

export function SayFinished({ finished: { request, added } }: { finished: Finished }) {
  return (
    <section>
      <p role="status">{added ? `${t('new.done')}: \u2068${whose(added.attributes)}\u2069` : t('approvals.done', { number: request })}</p>
      {added && <Print label={t('records.print')} attestations={[String(added.attestation_number)]} name={String(added.attestation_number)} />}
    </section>
  );
}
