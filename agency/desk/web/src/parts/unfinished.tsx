// A clerk's drafts and returned requests on the start page.
import type { Json } from '../desk';
import type { Tasks } from '../operations';
import { t, time, word } from '../words';
import { numberOf, whose } from './catalogue';
import { contentOf, type Draft, kindOf, saveDraft } from './drafts';
import { sendTo } from './page_request';

/** As app/core/kept_call.h has it. */
export interface KeptCall {
  operation: string;
  request: Json;
  ground: string;
  reason: string;
}

/** "birth_place=Quito" becomes { birth_place: "Quito" }. */
export const settingsIn = (lines: string[]) => Object.fromEntries(lines.map((one) => [one.slice(0, one.indexOf('=')), one.slice(one.indexOf('=') + 1)]));

function goOn(draft: Draft): void {
  const kind = kindOf(draft);
  if (kind === 'new') sendTo('new', { form: draft.form });
  else location.hash = draft.attestation !== null ? `records/${draft.attestation}/${kind}` : kind === 'table' ? 'register' : kind;
}

function titleOf(draft: Draft): string {
  const { type = '', draft: typed = {}, source } = contentOf<Json>(draft);
  if (kindOf(draft) === 'new') return [word('type', type), `\u2068${whose(typed)}\u2069`].join(' · ');
  if (draft.attestation !== null) return `${word('act', kindOf(draft))} · ${t('attestation')} ${draft.attestation}`;
  return source?.name ?? word('menu', kindOf(draft));
}

export function DraftItem({ draft, discard }: { draft: Draft; discard: preact.ComponentChildren }) {
  return (
    <li>
      <p>
        <strong class="breakable">{titleOf(draft)}</strong>
        <span class="hint">{time(draft.time)}</span>
      </p>
      <div class="choices">
        <button type="button" onClick={() => goOn(draft)}>
          {t('drafts.continue')}
        </button>
        {discard}
      </div>
    </li>
  );
}

/** Turns a returned new record or correction into a draft again, and opens it. Other requests have no form. */
function reopenerOf(kept?: Draft): (() => void) | undefined {
  const { operation, request, ground, reason } = kept ? contentOf<KeptCall>(kept) : ({} as Partial<KeptCall>);
  const reopen = (form: string, value: unknown, subject: Parameters<typeof saveDraft>[2]) => () => (saveDraft(form, value, subject), goOn({ ...kept!, form }));
  if (operation === 'records correct' && kept!.attestation !== null)
    return reopen(`correct ${kept!.attestation}`, { values: settingsIn(request.set), why: { ground, reason }, unlinked: request.unlinked }, { attestation: kept!.attestation });
  if (operation !== 'records add') return undefined;
  const { type, restricted, keep_years: years } = request;
  const draft = JSON.parse(request.attributes);
  return reopen(`new ${kept!.form}`, { type, draft, chosen: { restricted, years: String(years) } }, subjectOfNew(type, draft));
}

export function subjectOfNew(type: string, typed: Record<string, string>) {
  const number = typed[numberOf(type)]?.trim();
  return number ? { type, number } : {};
}

interface EndedProps {
  one: Tasks['lapsed'][number];
  kept?: Draft;
  onDismiss: (item: string) => Promise<void>;
}
export function EndedRequest({ one, kept, onDismiss }: EndedProps) {
  const reopen = reopenerOf(kept);
  const said = { request: String(one.request), time: time(one.time), clerk: `\u2068${one.returned_by ?? '—'}\u2069` };
  return (
    <div class="trouble" role="status">
      <p>{one.why === 'rejected' ? t('start.returned', said) : t('start.lapsed', said)}</p>
      {one.reason && (
        <p class="breakable">
          <span class="hint">{t('log.reason')}:</span> <bdi>{one.reason}</bdi>
        </p>
      )}
      <div class="choices">
        {reopen && (
          <button type="button" onClick={() => onDismiss(one.item).then(reopen)}>
            {t('start.edit_again')}
          </button>
        )}
        <button type="button" class="quiet" onClick={() => onDismiss(one.item)}>
          {t('start.understood')}
        </button>
      </div>
    </div>
  );
}
