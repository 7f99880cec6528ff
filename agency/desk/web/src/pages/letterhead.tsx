import { useEffect, useRef, useState } from 'preact/hooks';
import type { RequestOf } from '../call';
import { DeskError, newFile, read, send } from '../desk';
import { useAttempt } from '../parts/attempt';
import { contentOf, discardDraft, loadDrafts, saveDraft } from '../parts/drafts';
import { CertificateLanguage, usualLanguage } from '../parts/print';
import { Trouble } from '../parts/trouble';
import { callWithVault } from '../parts/vault';
import { number, t } from '../words';

const TEXTS = ['state', 'state_english', 'officer', 'officer_title'] as const;
type Text = (typeof TEXTS)[number];
/** What `symbolon records letterhead` prints. */
type Saved = Record<Text, string> & { emblem: boolean; specimen: boolean };
/** The parts that the person has changed. An empty one is removed. The emblem is the desk's name for its file. */
type Draft = Partial<Record<Text | 'emblem', string>>;

const MOST_TEXT_BYTES = 256;
const MOST_EMBLEM_BYTES = 2 << 20;
const MOST_EMBLEM_PIXELS = 4096;
const TYPING_PAUSE_MS = 500;

const isTooLong = (text = '') => new TextEncoder().encode(text).length > MOST_TEXT_BYTES;

function letterhead(draft: Draft, more: RequestOf<'records letterhead'> = {}): Promise<Saved> {
  const remove = Object.entries(draft).filter(([, value]) => !value).map(([part]) => part);
  return callWithVault('records letterhead', { ...draft, remove, ...more });
}

/** The sheet as it would be printed with the draft. */
function Preview({ draft, specimen }: { draft: Draft; specimen: boolean }) {
  const [language, setLanguage] = useState(usualLanguage);
  const [picture, setPicture] = useState('');
  const [busy, setBusy] = useState(true);
  const [error, setError] = useState<Error>();
  const pause = useRef(0);
  useEffect(() => () => URL.revokeObjectURL(picture), [picture]);
  useEffect(() => {
    let over = false;
    const draw = async () => {
      const preview = newFile('png');
      await letterhead(Object.fromEntries(Object.entries(draft).filter(([, value]) => !isTooLong(value))), { check: true, preview, language });
      const png = await read(preview, 'image/png');
      if (!over) setPicture(URL.createObjectURL(png));
    };
    const end = (failure?: Error) => !over && (setError(failure), setBusy(false));
    setBusy(true);
    const timer = setTimeout(() => draw().then(() => end(), end), pause.current);
    pause.current = TYPING_PAUSE_MS;
    return () => ((over = true), clearTimeout(timer));
  }, [draft, language]);
  return (
    <section class="preview" aria-busy={busy}>
      <div class="choices">
        <h2>{t('letterhead.preview')}</h2>
        <CertificateLanguage value={language} onChoose={setLanguage} />
      </div>
      {error && <Trouble error={error} />}
      <div class="sheet">{picture ? <img src={picture} alt={t('letterhead.picture')} /> : busy && <p class="hint">{t('letterhead.drawing')}</p>}</div>
      {specimen && <p class="hint">{t('letterhead.specimen')}</p>}
    </section>
  );
}

function TextField({ part, value, onType }: { part: Text; value: string; onType: (value: string) => void }) {
  const wrong = isTooLong(value);
  return (
    <div class={wrong ? 'part wrong' : 'part'}>
      <label for={part}>{t(`letterhead.${part}`)}</label>
      <div id={`${part}-hint`}>
        <p class="hint">{t(`letterhead.${part}.hint`)}</p>
        {wrong && <p role="alert">{t('trouble.letterhead_too_long')}</p>}
      </div>
      <input id={part} dir="auto" value={value} aria-invalid={wrong} aria-describedby={`${part}-hint`} onInput={(e) => onType(e.currentTarget.value)} />
    </div>
  );
}

/** `onChoose` gets only a picture that can be printed, or '' for none. */
function EmblemField({ has, onChoose }: { has: boolean; onChoose: (file: string) => void }) {
  const { busy, error, setError, attempt } = useAttempt();
  const choose = (input: HTMLInputElement) => {
    const file = input.files?.[0];
    input.value = ''; // the same file may be chosen again
    if (!file) return;
    void attempt(async () => {
      if (file.size > MOST_EMBLEM_BYTES) throw new DeskError('', '', 'emblem_too_large');
      const emblem = await send(file, 'emblem');
      await letterhead({ emblem }, { check: true });
      onChoose(emblem);
    });
  };
  return (
    <fieldset class={error ? 'part wrong' : 'part'} aria-busy={busy}>
      <legend>{t('letterhead.emblem')}</legend>
      <p class="hint">{t('letterhead.emblem.hint', { megabytes: number(MOST_EMBLEM_BYTES >> 20), pixels: number(MOST_EMBLEM_PIXELS) })}</p>
      {error && <Trouble error={error} />}
      <div class="choices">
        <label class="button quiet">
          {t(has ? 'letterhead.replace' : 'letterhead.choose')}
          <input type="file" accept="image/png,image/jpeg,image/svg+xml" onChange={(e) => choose(e.currentTarget)} />
        </label>
        {has && (
          <button type="button" class="quiet" onClick={() => (setError(undefined), onChoose(''))}>
            {t('letterhead.remove')}
          </button>
        )}
      </div>
    </fieldset>
  );
}

/** The office sets what all its certificates have: the state, its emblem, and who signs. */
export function Letterhead() {
  const [saved, setSaved] = useState<Saved>();
  const [draft, setDraft] = useState<Draft>({});
  const [hasSaved, setHasSaved] = useState(false);
  const { busy, error, attempt } = useAttempt();
  const begin = async () => {
    const now = await letterhead({});
    const kept = (await loadDrafts()).find(({ form }) => form === 'letterhead');
    if (kept) setDraft(contentOf<Draft>(kept));
    setSaved(now);
  };
  useEffect(() => void attempt(begin), []);

  const change = (part: keyof Draft) => (value: string) =>
    setDraft((before) => {
      const now = { ...before, [part]: value };
      saveDraft('letterhead', { ...now, emblem: undefined }); // The desk forgets the emblem's file.
      return now;
    });
  const field = (part: Text) => <TextField part={part} value={draft[part] ?? saved?.[part] ?? ''} onType={change(part)} />;
  const save = (event: Event) => {
    event.preventDefault();
    const wrong = TEXTS.find((part) => isTooLong(draft[part]));
    if (wrong) return document.getElementById(wrong)?.focus();
    void attempt(async () => {
      setSaved(await letterhead(draft));
      await discardDraft('letterhead');
      setDraft((now) => (now === draft ? {} : now)); // the person may have typed on
      setHasSaved(true);
    });
  };
  const isChanged = Object.keys(draft).length > 0;
  return (
    <div class="letterhead">
      <section aria-busy={busy}>
        <h1>{t('letterhead.title')}</h1>
        <p>{t('letterhead.about')}</p>
        {saved && (
          <form onSubmit={save}>
            {field('state')}
            {field('state_english')}
            <EmblemField has={Boolean(draft.emblem ?? saved.emblem)} onChoose={change('emblem')} />
            {field('officer')}
            {field('officer_title')}
            <button disabled={busy}>{t('letterhead.save')}</button>
            <p role="status" class={isChanged ? 'hint' : 'saved'}>
              {isChanged ? t('letterhead.unsaved') : hasSaved && t('letterhead.saved')}
            </p>
          </form>
        )}
        {error && <Trouble error={error} />}
      </section>
      {saved && <Preview draft={draft} specimen={saved.specimen} />}
    </div>
  );
}
