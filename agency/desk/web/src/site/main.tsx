// The public check page (docs/guides/check-page.md).
import { render } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { loadReader } from '../parts/codes';
import { setHost } from '../parts/host';
import { LanguageChoice } from '../parts/language_choice';
import { Trouble } from '../parts/trouble';
import { language, speak, t, type Words } from '../words';
import { assetAddress, assetBytes, keepPage } from './assets';
import { Check } from './check';
import { Holder } from './holder';
import { Known, Warnings } from './known';
import { useKnowledge } from './lists';
import { CHECK, go, HOLDER, usePlace } from './place';
import { settings } from './settings';
import { inWords, type Tables } from './wording';

/** The reader is loaded at once, so that no request tells whether a visitor checks anything. */
async function prepare(): Promise<boolean> {
  await loadReader();
  return keepPage(['site.js', 'style.css', 'zxing_reader.wasm', `${language}.json`]);
}

/**
 * Tells whether the device keeps all that a check needs. The PDF reader is larger than the rest of the page, so it is loaded after the
 * page and the statuses. A page that fetches its statuses on demand does not work offline, and loads that reader on demand too.
 */
function useWorksOffline(hasStatuses: boolean): boolean {
  const [hasPage, setHasPage] = useState(false);
  const [hasAll, setHasAll] = useState(false);
  const keep = (load: () => Promise<boolean>, onKept: (isKept: boolean) => void) => {
    const attempt = () => void load().then(onKept, () => {}); // what needs a missing file says so
    attempt();
    addEventListener('online', attempt);
  };
  useEffect(() => keep(prepare, setHasPage), []);
  const wantsPdfReader = hasPage && hasStatuses && !settings.on_demand;
  useEffect(() => void (wantsPdfReader && keep(() => keepPage(['pdf.js', 'pdf.worker.js']), setHasAll)), [wantsPdfReader]);
  return hasAll;
}

function Site() {
  const [knowledge, renew] = useKnowledge();
  const place = usePlace();
  const isHolder = location.hash === HOLDER;
  const worksOffline = useWorksOffline(knowledge.lists !== undefined);
  const [error, setError] = useState<Error>();

  useEffect(() => setError(undefined), [isHolder, history.state]);
  useEffect(() => void (document.title = `${t(isHolder ? 'site.menu_mine' : 'menu.check')} · Symbolon`), [isHolder]);

  // A link to the present address would change nothing.
  const toStart = (hash: string) => (event: Event) => {
    event.preventDefault();
    if (place.papers || place.held || isHolder !== (hash === HOLDER)) go({}, hash);
  };

  return (
    <>
      <header>
        <strong class="brand">Symbolon</strong>
        <nav aria-label={t('menu')}>
          <a href={CHECK} aria-current={isHolder ? undefined : 'page'} onClick={toStart(CHECK)}>
            {t('menu.check')}
          </a>
          <a href={HOLDER} aria-current={isHolder ? 'page' : undefined} onClick={toStart(HOLDER)}>
            {t('site.menu_mine')}
          </a>
        </nav>
        <LanguageChoice before={(code) => assetBytes(`${code}.json`)} onError={setError} />
      </header>
      <main>
        {(settings.training || knowledge.lists?.trust.training) && <p class="training">{t('training')}</p>}
        {error && <Trouble error={error} />}
        <Warnings knowledge={knowledge} />
        {isHolder ? <Holder place={place} lists={knowledge.lists} /> : <Check papers={place.papers} knowledge={knowledge} />}
        <Known knowledge={knowledge} worksOffline={worksOffline} onRenew={renew} />
      </main>
    </>
  );
}

function start(file: ArrayBuffer): void {
  const tables: Tables & { texts: Words } = JSON.parse(new TextDecoder().decode(file));
  speak(tables.texts);
  setHost({
    inWords: async (type, attributes) => inWords(tables, type, attributes),
    labels: async () => tables.labels,
    bytesOf: assetBytes,
    addressOf: assetAddress,
  });
  document.body.replaceChildren();
  render(<Site />, document.body);
}

assetBytes(`${language}.json`).then(start, () =>
  render(
    <p class="trouble" role="alert" lang="en" dir="ltr">
      This page cannot be loaded. Try again with a network.
    </p>,
    document.body,
  ),
);
