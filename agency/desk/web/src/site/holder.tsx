// A holder keeps certificates on the device, and shows a part of one.
import { useEffect, useMemo, useState } from 'preact/hooks';
import { encode } from 'uqr';
import { present, readHolding } from '../../../../verifier/src/index';
import { documentOf, unreadable, why } from '../parts/answer';
import { useAttempt } from '../parts/attempt';
import { whose } from '../parts/catalogue';
import { firstCode, type Paper } from '../parts/codes';
import { asDots, type Choice, Choose, type Code, hasSeveral, type Held, isHoldersFile, NO_CHOICE, Ready, WhichCertificate } from '../parts/show_part';
import { Trouble } from '../parts/trouble';
import { t } from '../words';
import { withCaption } from './caption';
import { useVerdicts } from './judge';
import type { Lists } from './lists';
import { Open } from './open';
import { go, type Place } from './place';
import { home } from './settings';
import { stored } from './store';

const MOST_CHARACTERS = 4296; // of a QR code
const QUIET_SQUARES = 4;

function heldIn(text: string): Held | undefined {
  try {
    return readHolding(text);
  } catch {
    return undefined;
  }
}

function drawing(text: string): string {
  const { size, data } = encode(text, { ecc: 'L', boostEcc: true, border: QUIET_SQUARES });
  const squares = data.flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : ''))).join('');
  const paper = `<path fill="#fff" d="M0 0h${size}v${size}H0z"/>`;
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${size} ${size}">${paper}<path d="${squares}"/></svg>`;
}

async function makeCode(text: string, { names, withholdsEnd: withholdEnd }: Choice): Promise<Code> {
  const made = [true, false].map((offline) => present(text, names, { offline, withholdEnd })).find(({ code }) => code.length <= MOST_CHARACTERS);
  if (!made) throw new Error(t('site.too_much'));
  const picture = await asDots(drawing(made.code));
  const toSave = await withCaption(picture, made.status ? [t('site.check_at'), home] : [t('site.check_at_office')]);
  return { names: made.disclosed, picture, toSave, status: made.status };
}

function Part({ text, code, lists, keeping }: { text: string; code?: Code; lists?: Lists; keeping: preact.JSX.Element }) {
  const held = useMemo(() => ({ ...readHolding(text), isFile: isHoldersFile(text) }), [text]);
  const verdict = useVerdicts([text], lists)?.[0];
  const [before, setBefore] = useState(NO_CHOICE);
  const { busy, error, attempt } = useAttempt();
  // The snapshot may know better than the code.
  const status = code?.status ? (verdict?.status?.value ?? code.status) : null;
  const choose = (choice: Choice) => (setBefore(choice), attempt(async () => go({ held: text, code: await makeCode(text, choice) })));
  return (
    <div aria-busy={busy}>
      {error && <Trouble error={error} />}
      {!(status && verdict?.status) && <NotValid text={text} lists={lists} />}
      {code ? (
        <>
          <h1 class="on-paper">{t('site.part_of', { document: documentOf(held) })}</h1>
          <Ready held={held} code={{ ...code, status }} onOther={() => history.back()} onNext={() => history.go(-2)}>
            <p class="check-at">
              {t(status ? 'site.check_at' : 'site.check_at_office')} {status && <strong class="breakable" dir="ltr">{home}</strong>}
            </p>
          </Ready>
        </>
      ) : (
        <>
          <section>
            <Named held={held} />
            {keeping}
          </section>
          <Choose held={held} before={before} busy={busy} onChosen={choose} />
        </>
      )}
    </div>
  );
}

function Named({ held }: { held: Held }) {
  return (
    <p class="named">
      <strong dir="auto">{whose(held.attributes)}</strong> {documentOf(held)}
    </p>
  );
}

/** Nothing, unless the certificate is known not to be valid. */
function NotValid({ text, lists }: { text: string; lists?: Lists }) {
  const verdict = useVerdicts([text], lists)?.[0];
  if (!verdict) return <span aria-busy />;
  if (verdict.answer !== 'not_verified') return null;
  return (
    <p class="trouble" role="alert">
      <strong>{t('answer.not_verified')}.</strong> {why(verdict)}
    </p>
  );
}

export function Holder({ place: { papers: several, held: text, code }, lists }: { place: Place; lists?: Lists }) {
  const [kept, setKept] = useState<string[]>([]);
  const { busy, error, attempt } = useAttempt();
  useEffect(() => void attempt(async () => setKept((await stored('certificates').catch(() => [])) ?? [])), []);

  const change = (one: string, keep: boolean) =>
    attempt(async () => {
      const changed = (all: string[] = []) => [...all.filter((other) => other !== one), ...(keep ? [one] : [])];
      setKept((await stored('certificates', changed).catch(() => Promise.reject(new Error(t('site.cannot_keep')))))!);
      if (keep) void navigator.storage?.persist?.();
    });
  const remove = (one: string) => (
    <button type="button" class="quiet" onClick={() => confirm(t('site.remove_sure')) && change(one, false)}>
      {t('site.remove')}
    </button>
  );
  const keeping = (one: string) => (
    <>
      <p class="hint" role="status">
        {t(kept.includes(one) ? 'site.is_kept' : 'site.keep_hint')}
      </p>
      {'standalone' in navigator && !navigator.standalone && <p class="hint">{t('site.home_screen')}</p>}
      <div class="choices">
        {kept.includes(one) ? (
          remove(one)
        ) : (
          <button type="button" class="quiet" onClick={() => change(one, true)}>
            {t('site.keep')}
          </button>
        )}
        <button type="button" class="quiet" onClick={() => history.back()}>
          {t('close')}
        </button>
      </div>
    </>
  );
  const open = (papers: Paper[]) => {
    const refused = { code: undefined, result: unreadable(t('site.no_certificate')) };
    if (hasSeveral(papers)) return go({ papers: papers.map((paper) => (paper.code && !heldIn(paper.code) ? { ...paper, ...refused } : paper)) });
    const found = firstCode(papers);
    if (!heldIn(found)) throw new Error(t('site.no_certificate'));
    go({ held: found });
  };

  return (
    <div aria-busy={busy}>
      {error && <Trouble error={error} />}
      {text ? (
        <Part key={text} text={text} code={code} lists={lists} keeping={keeping(text)} />
      ) : several ? (
        <WhichCertificate papers={several} describe={(one) => <Named held={readHolding(one)} />} onOpen={(held) => go({ held })} />
      ) : (
        <>
          {kept.filter(heldIn).map((one) => (
            <section key={one} class="kept">
              <Named held={readHolding(one)} />
              <NotValid text={one} lists={lists} />
              <div class="choices">
                <button type="button" onClick={() => go({ held: one })}>
                  {t('menu.show')}
                </button>
                {remove(one)}
              </div>
            </section>
          ))}
          <Open onPapers={open}>
            <h1>{t('show.title')}</h1>
            <p>{t('show.how')}</p>
          </Open>
        </>
      )}
    </div>
  );
}
