import { Fragment } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { next, ofPaperAlone, UNREADABLE, why } from '../parts/answer';
import { Attributes } from '../parts/attributes';
import { comparedAttributes } from '../parts/beside_passport';
import { Camera } from '../parts/camera';
import type { Checked, DeskPaper, Party } from '../parts/check_codes';
import { Chip, type ChipFiles, chipFilesIn, ChipPortrait, chosenChip, takeFiles } from '../parts/chip';
import { papersInFile, papersOf } from '../parts/codes';
import { hasHolderStep, HolderSentences, HolderStep, OfferPassport } from '../parts/holder';
import { PassportSentences } from '../parts/pair';
import { OneOfPapers, Papers } from '../parts/papers';
import { amend, answerOf, needsOfficer, nextParty, read, sameParty, type Step, useCounter } from '../parts/party';
import { PartyQuestion } from '../parts/party_question';
import { PassportResult } from '../parts/passport';
import { Scanned } from '../parts/scanned';
import { OfferDestination, SealResult } from '../parts/seal';
import { isTravellerList } from '../parts/traveller_list';
import { Trouble } from '../parts/trouble';
import { Unconfirmed } from '../parts/unconfirmed';
import { NextPerson, Origin, Verdict } from '../parts/verdict';
import { t } from '../words';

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

interface PartyProps {
  party: Party;
  take: (step: Step) => void;
  onNext: () => void;
}

function Result({ checked, party, take, onNext }: PartyProps & { checked: Checked }) {
  const { code, result } = checked;
  const { answer, offline } = result;
  const checkAgain = () => take(amend({}));
  const checkWith = (more: Partial<DeskPaper>) => take(amend({ papers: party.papers.map((paper) => (paper.code === code ? { ...paper, ...more } : paper)) }));
  const takeChip = (chip: ChipFiles) => (code ? checkWith({ chip }) : take(read([{ from: '', chip }])));
  const otherDestination = <OfferDestination result={result} onChoose={(destination) => take(amend({ destination }))} />;
  if (result.seal) {
    return (
      <SealResult result={result} onAgain={checkAgain} onNext={onNext}>
        {otherDestination}
      </SealResult>
    );
  }
  const portrait = result.chip && <ChipPortrait of={result.chip} files={checked.chip} />;
  // A scan that could not be read is not in the list, so nothing can be added to it.
  const chip = answer !== 'unreadable' && <Chip result={result} checked={checked.chip} onChip={takeChip} onAgain={checkAgain} />;
  if (result.passport) {
    return (
      <PassportResult result={result} onPurpose={(purpose) => take(amend({ purpose }))} onNext={onNext} offers={otherDestination} portrait={portrait}>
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
        <OfferPassport checked={checked} onCompare={() => checkWith({ comparesHolder: true })} />
        {otherDestination}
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

/** Shows the only check, or else the verdict on all. The details of one stay open only until anything else is read. */
function PartyVerdict(props: PartyProps) {
  const { party, onNext } = props;
  const { checks } = party;
  const [at, setAt] = useState<number>();
  if (checks.length === 1) return <Result checked={checks[0]} {...props} />;
  return at === undefined ? (
    <Papers papers={checks} onOpen={setAt} isParty>
      <button type="button" onClick={onNext}>
        {t('check.next')}
      </button>
    </Papers>
  ) : (
    <>
      <OneOfPapers papers={checks} at={at} onBack={() => setAt(undefined)} isParty />
      <Result checked={checks[at]} {...props} />
    </>
  );
}

/** Stands above a check that an unreadable scan must not end. */
function Misread({ of: { result } }: { of: Checked }) {
  return (
    <p class="trouble later" role="alert">
      <strong>{t('party.misread')}</strong> {why(result)} {next(result)}
    </p>
  );
}

interface ReadProps {
  onRead: (papers: DeskPaper[] | Promise<DeskPaper[]>) => void;
}

const chipIn = async (files: File[]) => [{ from: '', chip: await chosenChip(files) }];

/** The camera and the choice of files. They also stand under each result, because a tablet cannot drop a file. */
function Readers({ onRead, isUnderResult }: ReadProps & { isUnderResult?: boolean }) {
  const [camera, setCamera] = useState(false);
  const box = useRef<HTMLDivElement>(null);
  // Under a long result, the camera's picture would open below the window.
  useLayoutEffect(() => {
    if (camera && isUnderResult) box.current!.scrollIntoView();
  }, [camera, isUnderResult]);
  const choose = (papersIn: typeof papersInFiles) => (event: { currentTarget: HTMLInputElement }) => {
    const files = takeFiles(event.currentTarget);
    if (files.length > 0) onRead(papersIn(files));
  };
  return (
    <div class="readers" ref={box}>
      {camera && <Camera onCode={(code) => onRead(papersOf([code]))} />}
      <div class="choices">
        <button type="button" class={camera || isUnderResult ? 'quiet' : ''} onClick={() => setCamera(!camera)}>
          {t(camera ? 'close' : 'check.camera')}
        </button>
        <label class={isUnderResult ? 'button quiet' : 'button'}>
          {t('check.file')}
          <input type="file" multiple accept="image/*,.pdf,.txt,.json,.bin,.hex" onChange={choose(papersInFiles)} />
        </label>
        {!isUnderResult && (
          <label class="button">
            {t('chip.alone')}
            <input type="file" multiple onChange={choose(chipIn)} />
          </label>
        )}
      </div>
    </div>
  );
}

function Start({ onRead }: ReadProps) {
  return (
    <section class="ask">
      <h1>{t('check.title')}</h1>
      <p>{t('check.how')}</p>
      <p>{t('passport.how')}</p>
      <Readers onRead={onRead} />
    </section>
  );
}

/** Listens on the whole window, because a file that misses the card would leave the last verdict standing. */
function useDroppedFiles(onFiles: (files: File[]) => void) {
  useLayoutEffect(() => {
    const listen = (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      if (event.type === 'drop' && event.dataTransfer.files.length > 0) onFiles([...event.dataTransfer.files]);
    };
    const types = ['dragover', 'drop'] as const;
    types.forEach((type) => addEventListener(type, listen));
    return () => types.forEach((type) => removeEventListener(type, listen));
  });
}

export function Check() {
  const counter = useCounter();
  const { party, newcomers, misread, busy, error, isStuck } = counter;
  const [awaitsLine, setAwaitsLine] = useState(false);
  // Each input draws the card anew, which closes the camera and the details of a single paper.
  const [inputs, setInputs] = useState(0);
  const noteInput = (isFirstLine = false) => (setAwaitsLine(isFirstLine), setInputs((count) => count + 1));
  const take = (step: Step) => (noteInput(), counter.take(step));
  const onRead = (papers: DeskPaper[] | Promise<DeskPaper[]>) => take(read(papers));
  const onNext = () => (noteInput(), counter.clear());
  useDroppedFiles((files) => onRead(papersInFiles(files)));

  const isHeld = Boolean(newcomers ?? (party && needsOfficer(party)));
  // The verdict on the papers before must not pass for that on a paper which has none.
  const isOutdated = !isHeld && (awaitsLine || (Boolean(error) && party && answerOf(party) === 'verified'));
  const shown = isOutdated ? undefined : isHeld ? party : (misread ?? party);
  const result = () => {
    if (isStuck) {
      return (
        <PartyQuestion heading={t('answer.not_checked')} says={t('party.stuck')} party={party} newcomers={newcomers}>
          <button type="button" onClick={() => (noteInput(), counter.retry())}>
            {t('party.retry')}
          </button>
          <button type="button" class="quiet" onClick={onNext}>
            {t('check.next')}
          </button>
        </PartyQuestion>
      );
    }
    if (newcomers) {
      return (
        <PartyQuestion heading={t('party.question')} says={t('party.question_why')} party={party} newcomers={newcomers}>
          <button type="button" onClick={() => take(sameParty)}>
            {t('party.same')}
          </button>
          <button type="button" onClick={() => take(nextParty)}>
            {t('check.next')}
          </button>
        </PartyQuestion>
      );
    }
    return shown && <PartyVerdict party={shown} take={take} onNext={onNext} />;
  };
  const card = !busy && result();

  return (
    <div class="check" aria-busy={busy}>
      {!busy && isHeld && misread && <Misread of={misread.checks[0]} />}
      {!busy && !isStuck && shown && counter.isNewCheck && (
        <p class="notice brief" role="status">
          {t('party.new')}
        </p>
      )}
      <Fragment key={inputs}>
        {card || <Start onRead={onRead} />}
        {card && <Readers onRead={onRead} isUnderResult />}
      </Fragment>
      {busy && <p role="status">{t('check.busy')}</p>}
      {!busy && error && <Trouble error={error} />}
      <Scanned onCode={(code) => onRead(papersOf([code]))} onLine={() => noteInput(true)} awaitsLine={awaitsLine} busy={busy} />
    </div>
  );
}
