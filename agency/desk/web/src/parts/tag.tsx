// A status is always a word on a colour, as in the GOV.UK Design System.
import type { RecordView } from '../operations';
import { type Key, t } from '../words';

export type Colour = 'green' | 'amber' | 'red' | 'blue' | 'grey';

export const Tag = ({ colour, text }: { colour: Colour; text: string }) => <strong class={`tag ${colour}`}>{text}</strong>;

const COLOURS: Record<string, Colour> = { valid: 'green', suspended: 'amber', revoked: 'red', superseded: 'red' };

/** `status` is the ledger's, if it was asked. A record is valid only if the vault and the ledger agree on that, or its reinstatement is `unsent`. */
export function statusOf({ standing, suspended, status, unsent }: RecordView & { status?: string }): string {
  if (standing === 'on its way') return 'pending';
  if (standing !== 'published' || status === 'revoked') return 'revoked';
  if (suspended) return 'suspended';
  return unsent ? 'valid' : (status ?? 'valid');
}

export function StatusTag({ record }: { record: RecordView & { status?: string } }) {
  const status = statusOf(record);
  const text = t(`records.status_${status}` as Key);
  if (record.unsent && status !== 'pending') return <Tag colour="grey" text={`${text} · ${t('status.unsent')}`} />;
  return <Tag colour={COLOURS[status] ?? 'grey'} text={text} />;
}
