import { useRef, useState } from 'preact/hooks';
import { isIcaoSeal, looksLikeZone } from '../../../../verifier/src/other_documents';
import { ofPaperAlone, UNREADABLE } from '../parts/answer';
import { Attributes } from '../parts/attributes';
import { BadFile } from '../parts/bad_file';
import { comparedAttributes } from '../parts/beside_passport';
import { Camera } from '../parts/camera';
import { check, type Checked, checkPapers, type DeskPaper } from '../parts/check_codes';
import { Chip, type ChipFiles, chipFilesIn, ChipPortrait, takeFiles } from '../parts/chip';
import { papersInFile } from '../parts/codes';
import { hasHolderStep, HolderSentences, HolderStep, isComparing, OfferPassport } from '../parts/holder';
import { PassportSentences } from '../parts/pair';
import { OneOfPapers, Papers } from '../parts/papers';
import { PassportResult } from '../parts/passport';
import { Scanned } from '../parts/scanned';
import { awaitsZone, isEvisa, type PassportOptions, SealResult } from '../parts/seal';
import { isTravellerList } from '../parts/traveller_list';
import { Trouble } from '../parts/trouble';
import { Unconfirmed } from '../parts/unconfirmed';
import { NextPerson, Origin, Verdict } from '../parts/verdict';
import { t } from '../words';

const asChecked = ({ result, ...paper }: DeskPaper): Checked => ({ ...paper, result, answer: result.answer, offline: result.offline === true });

/** A passport that is read in the overview belongs to this visa. By itself it could be green, with the visa never compared. */
function firstWaitingVisa(papers: DeskPaper[]): number | undefined {
  const at = papers.findIndex(({ result }) => result.reason === 'passport_needed');
  return at < 0 ? undefined : at;
}

/** A reader also saves files that no check needs, such as EF.COM. They begin with a tag of ICAO 9303-10, or of ASN.1. */
async function isFromChipReader(file: File): Promise<boolean> {
  const start = await file.slice(0, 8).text();
  return (/^[01\x60-\x77]/.test(start) && /[^ -~\r\n]/.test(start)) || Boolean(await chipFilesIn([file]));
}

/** All files of a chip are one paper. */
async function papersInFiles(files: File[]): Promise<DeskPaper[]> {
  const chip = await chipFilesIn(files);
  const ofChip: string[] = [];
  const papers: DeskPaper[] = [];
  for (const file of files) {
    if (chip && (await isFromChipReader(file))) ofChip.push(file.name);
    else if (await isTravellerList(file)) papers.push({ from: file.name, result: { ...UNREADABLE, traveller_list: true } });
    else papers.push(...(await papersInFile(file)));
  }
  return chip ? [{ from: ofChip.join(t('register.comma')), chip }, ...papers] : papers;
}

interface ResultProps {
  checked: Checked;
  onNext: () => void;
  onChip: (files: File[]) => void;
  onAgain: (more?: PassportOptions) => void;
  onPurpose: (purpose: string) => void;
}

function Result({ checked, onNext, onChip, onAgain, onPurpose }: ResultProps) {
  const { answer, offline, result } = checked;
  if (result.seal) return <SealResult result={result} onAgain={onAgain} onNext={onNext} />;
  const portrait = result.chip && <ChipPortrait of={result.chip} files={checked.chip} />;
  const chip = <Chip result={result} checked={checked.chip} onFiles={onChip} onAgain={onAgain} />;
  if (result.passport) {
    return (
      <PassportResult result={result} onPurpose={onPurpose} onNext={onNext} portrait={portrait}>
        {chip}
      </PassportResult>
    );
  }
  const isTravelDocument = result.record_type === 'travel_document';
  const compared = result.holder?.passport && comparedAttributes(result.holder);
  return (
    <section class={`result ${answer}`} aria-live="assertive">
      <Verdict result={result} of={checked} ofPassport={<PassportSentences result={result} />}>
        {offline && <p>{t('check.offline')}</p>}
        {result.holder && <HolderSentences result={result} />}
        {result.chip?.attributes && answer === 'verified' && <p>{t('chip.fits')}</p>}
        {result.chip?.attributes && ![result.reason, 'accepted'].includes(result.chip.record_reason) && <p>{t('answer.status_unknown')}</p>}
      </Verdict>
      <NextPerson onNext={onNext}>
        <OfferPassport checked={checked} onAgain={onAgain} />
      </NextPerson>
      {portrait}
      <HolderStep checked={checked} />
      {!isTravelDocument && (result.chip || hasHolderStep(checked)) && chip}
      {result.attributes && <Attributes type={result.record_type} of={result.attributes} isDisclosure without={compared} />}
      {result.not_confirmed && ofPaperAlone(result).answer !== 'not_verified' && <Unconfirmed lines={result.not_confirmed} attributes={result.attributes} />}
      {isTravelDocument && chip}
      {result.issuer && <Origin result={result} />}
    </section>
  );
}

export function Check() {
  const [checked, setChecked] = useState<Checked>();
  // Files with several papers, and the one whose details are open.
  const [several, setSeveral] = useState<{ papers: DeskPaper[]; at?: number }>();
  const [error, setError] = useState<Error>();
  const [busy, setBusy] = useState(false);
  const [camera, setCamera] = useState(false);
  const purpose = useRef<string>(undefined); // for passports, once the officer has chosen one
  const newest = useRef(0); // a late answer must not pass for that about the next paper

  // The passport of a visa may be scanned before the visa's answer has come, and its first line clears the page.
  const lastCheck = useRef<Promise<Checked | undefined>>(undefined);

  const leaveOverview = () =>
    setSeveral((shown) => {
      const at = shown && (shown.at ?? firstWaitingVisa(shown.papers));
      return at === undefined ? undefined : { ...shown!, at };
    });
  const clear = () => (setSeveral(undefined), setChecked((lastCheck.current = undefined)));
  /** A passport or chip may change the verdict of the open paper. Any other paper ends the overview. */
  const updateOpenPaper = (found?: Checked) =>
    setSeveral((shown) => {
      if (shown?.at === undefined || !found?.code || found.code !== shown.papers[shown.at].code) return undefined;
      return { ...shown, papers: shown.papers.map((paper, at) => (at === shown.at ? { ...paper, ...found } : paper)) };
    });
  const showPapers = (papers: DeskPaper[], at?: number) => {
    const checkedAt = (index?: number) => (index === undefined ? undefined : asChecked(papers[index]));
    lastCheck.current = Promise.resolve(checkedAt(at ?? firstWaitingVisa(papers)));
    setSeveral({ papers, at });
    setChecked(checkedAt(at));
  };

  const show = async (checking: Promise<Checked | undefined>, { isSamePerson = false, mayAwaitZone = false, isZone = false }) => {
    const turn = ++newest.current;
    // If the check of a passport or chip fails, the paper that waited for it still waits.
    const before = isSamePerson || isZone ? lastCheck.current : undefined;
    lastCheck.current = mayAwaitZone ? checking.catch(() => before) : undefined;

    leaveOverview();
    setCamera(false);
    setError(undefined);
    setBusy(true);
    try {
      const found = await checking;
      if (turn !== newest.current) return;
      updateOpenPaper(found);
      setChecked(found ?? { answer: 'unreadable', offline: false, result: UNREADABLE });
    } catch (e) {
      if (turn !== newest.current) return;
      if (!isSamePerson) setChecked(undefined);
      setError(e as Error);
    }
    setBusy(false);
  };
  const checkCode = (code: string | undefined, chip?: ChipFiles, withPassport?: PassportOptions) =>
    show(code || chip ? check(code, chip, purpose.current, withPassport) : Promise.resolve(undefined), {
      isSamePerson: Boolean(code && chip),
      mayAwaitZone: code !== undefined && (isIcaoSeal(code) || isEvisa(code) || Boolean(withPassport?.compare_holder)),
    });
  const checkScan = (text: string | undefined) => {
    if (!text || !looksLikeZone(text) || !lastCheck.current) return checkCode(text);
    const after = (last?: Checked) => {
      if (last && isComparing(last)) {
        // A chip that came first is compared with this zone. One that came after an earlier zone is that passport's.
        const chip = last.withPassport?.zones ? undefined : last.chip;
        return check(last.code, chip, purpose.current, { ...last.withPassport, zones: text });
      }
      if (!last || !awaitsZone(last.result, text, last.withPassport)) return check(text, undefined, purpose.current);
      const kept = last.result.reason === 'bad_zone' ? '' : (last.withPassport?.zones ?? '');
      return check(last.code, undefined, purpose.current, { ...last.withPassport, zones: `${kept}\n${text}` });
    };
    return show(lastCheck.current.then(after), { mayAwaitZone: true, isZone: true });
  };
  const checkFor = (chosen: string) => {
    purpose.current = chosen;
    void checkCode(checked!.code, checked!.chip);
  };
  const fail = (e: Error) => (setError(e), setBusy(false));
  const checkChip = async (files: File[], beside?: Checked) => {
    setBusy(true);
    const chip = await chipFilesIn(files);
    if (!chip) throw files.some(({ size }) => size === 0) ? new BadFile('empty_file') : new Error(t('chip.none'));
    await checkCode(beside?.code, chip, beside?.withPassport);
  };
  const checkFiles = async (files: File[]) => {
    if (files.length === 0) return;
    const turn = ++newest.current;
    leaveOverview();
    setChecked(undefined);
    setCamera(false);
    setError(undefined);
    setBusy(true);
    const papers = await papersInFiles(files);
    if (turn !== newest.current) return;
    const [first] = papers;
    const waiting = checked && isComparing(checked) ? checked : undefined;
    if (papers.length === 1 && !first.result) return first.chip ? checkCode(waiting?.code, first.chip, waiting?.withPassport) : checkScan(first.code);
    clear();
    await checkPapers(papers, purpose.current);
    if (turn !== newest.current) return;
    if (papers.length === 1) setChecked(asChecked(first));
    else showPapers(papers);
    setBusy(false);
  };

  return (
    <div
      class="check"
      aria-busy={busy}
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        checkFiles([...(event.dataTransfer?.files ?? [])]).catch(fail);
      }}
    >
      {checked && !busy && several?.at !== undefined && <OneOfPapers papers={several.papers} at={several.at} onBack={() => showPapers(several.papers)} />}
      {several && several.at === undefined ? (
        <Papers papers={several.papers} onOpen={(at) => showPapers(several.papers, at)}>
          <button type="button" onClick={clear}>
            {t('check.next')}
          </button>
        </Papers>
      ) : checked && !busy ? (
        <Result
          checked={checked}
          onNext={clear}
          onChip={(files) => (checked.code ? checkChip(files, checked) : checkFiles(files)).catch(fail)}
          onAgain={(more) => checkCode(checked.code, checked.chip, { ...checked.withPassport, ...more })}
          onPurpose={checkFor}
        />
      ) : (
        <section class="ask">
          <h1>{t('check.title')}</h1>
          <p>{t('check.how')}</p>
          <p>{t('passport.how')}</p>
          {camera && <Camera onCode={checkCode} />}
          <div class="choices">
            <button type="button" class={camera ? 'quiet' : ''} onClick={() => setCamera(!camera)}>
              {t(camera ? 'close' : 'check.camera')}
            </button>
            <label class="button">
              {t('check.file')}
              <input type="file" multiple accept="image/*,.pdf,.txt,.json,.bin,.hex" onChange={(e) => checkFiles(takeFiles(e.currentTarget)).catch(fail)} />
            </label>
            <label class="button">
              {t('chip.alone')}
              <input type="file" multiple onChange={(e) => checkChip(takeFiles(e.currentTarget)).catch(fail)} />
            </label>
          </div>
        </section>
      )}
      {busy && <p role="status">{t('check.busy')}</p>}
      {error && <Trouble error={error} />}
      <Scanned onCode={checkScan} onLine={() => (newest.current++, leaveOverview(), setChecked(undefined), setBusy(false))} busy={busy} />
    </div>
  );
}
