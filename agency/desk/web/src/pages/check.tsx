import { useRef, useState } from 'preact/hooks';
import { isIcaoSeal, looksLikeZone } from '../../../../verifier/src/other_documents';
import { call, type RequestOf } from '../call';
import { type About, type Json } from '../desk';
import { ADDRESS_ONLY, UNREADABLE, unreadable } from '../parts/answer';
import { Attributes } from '../parts/attributes';
import { BadFile } from '../parts/bad_file';
import { Camera } from '../parts/camera';
import { Chip, type ChipFiles, chipFilesIn, ChipFindings, chipOptions, ChipPortrait, sendCertificates, takeFiles } from '../parts/chip';
import { codesInFile, isAddress, papersAmong } from '../parts/codes';
import { PassportResult } from '../parts/passport';
import { Scanned } from '../parts/scanned';
import { awaitsZone, type SealOptions, SealResult } from '../parts/seal';
import { isTravellerList } from '../parts/traveller_list';
import { Trouble } from '../parts/trouble';
import { Unconfirmed } from '../parts/unconfirmed';
import { Origin, Verdict } from '../parts/verdict';
import { t } from '../words';

export interface Checked {
  answer: 'verified' | 'not_verified' | 'status_unknown' | 'not_checked' | 'unreadable';
  offline: boolean;
  result: Json;
  /** What was checked, and the chip of a passport that was compared with it. */
  code?: string;
  chip?: ChipFiles;
  withSeal?: SealOptions;
}

/** Asks the network, and without one the trust list that the desk has kept. Without a code, the chip is checked by itself. */
export async function check(code: string | undefined, chip?: ChipFiles, purpose?: string, withSeal?: SealOptions): Promise<Checked> {
  if (code && isAddress(code)) return { answer: 'unreadable', offline: false, result: ADDRESS_ONLY };
  const options: RequestOf<'verify'> = { ...(chip ? await chipOptions(chip) : {}), ...(purpose ? { purpose } : {}), ...withSeal };
  if (code && isIcaoSeal(code)) options.csca = await sendCertificates();
  const result: Json = await call('verify', { ...options, text: code, or_offline: true });
  return { answer: result.answer, offline: result.offline === true, result, code, chip, withSeal };
}

interface ResultProps {
  checked: Checked;
  onNext: () => void;
  onChip: (files: File[]) => void;
  agency: string;
  onAgain: (more?: SealOptions) => void;
  onPurpose: (purpose: string) => void;
}

function Result({ checked, agency, onNext, onChip, onAgain, onPurpose }: ResultProps) {
  const { answer, offline, result } = checked;
  if (result.seal) return <SealResult result={result} agency={agency} onAgain={onAgain} onNext={onNext} />;
  const portrait = result.chip && <ChipPortrait of={result.chip} files={checked.chip} />;
  const askForChip = answer !== 'not_verified' && <Chip checked={checked.chip} onFiles={onChip} onAgain={onAgain} />;
  if (result.passport) {
    return (
      <PassportResult result={result} onPurpose={onPurpose} portrait={portrait}>
        {result.chip && <ChipFindings of={result.chip} />}
        {askForChip}
        <button type="button" onClick={onNext}>
          {t('check.next')}
        </button>
      </PassportResult>
    );
  }
  return (
    <section class={`result ${answer}`} aria-live="assertive">
      <Verdict result={result} of={checked}>
        {offline && <p>{t('check.offline')}</p>}
        {result.chip && answer === 'verified' && <p>{t('chip.fits')}</p>}
        {result.chip?.attributes && ![result.reason, 'accepted'].includes(result.chip.record_reason) && <p>{t('answer.status_unknown')}</p>}
      </Verdict>
      {portrait}
      {result.chip && <ChipFindings of={result.chip} />}
      {result.attributes && <Attributes type={result.record_type} of={result.attributes} />}
      {result.not_confirmed && answer !== 'not_verified' && <Unconfirmed lines={result.not_confirmed} />}
      {result.issuer && <Origin result={result} />}
      {result.record_type === 'travel_document' && askForChip}
      <button type="button" onClick={onNext}>
        {t('check.next')}
      </button>
    </section>
  );
}

export function Check({ about }: { about: About }) {
  const [checked, setChecked] = useState<Checked>();
  const [error, setError] = useState<Error>();
  const [busy, setBusy] = useState(false);
  const [camera, setCamera] = useState(false);
  const purpose = useRef<string>(); // for passports, once the officer has chosen one
  const newest = useRef(0); // a late answer must not pass for that about the next paper

  // The passport of a visa may be scanned before the visa's answer has come, and its first line clears the page.
  const lastCheck = useRef<Promise<Checked | undefined>>();

  const show = async (checking: Promise<Checked | undefined>, { isSamePerson = false, mayBeSeal = false }) => {
    const turn = ++newest.current;
    lastCheck.current = mayBeSeal ? checking.catch(() => undefined) : undefined;

    setCamera(false);
    setError(undefined);
    setBusy(true);
    try {
      const found = await checking;
      if (turn !== newest.current) return;
      setChecked(found ?? { answer: 'unreadable', offline: false, result: UNREADABLE });
    } catch (e) {
      if (turn !== newest.current) return;
      if (!isSamePerson) setChecked(undefined);
      setError(e as Error);
    }
    setBusy(false);
  };
  const checkCode = (code: string | undefined, chip?: ChipFiles, withSeal?: SealOptions) =>
    show(code || chip ? check(code, chip, purpose.current, withSeal) : Promise.resolve(undefined), {
      isSamePerson: Boolean(code && chip),
      mayBeSeal: code !== undefined && (isIcaoSeal(code) || code.includes('"symbolon.visa"')),
    });
  const checkScan = (text: string | undefined) => {
    if (!text || !looksLikeZone(text) || !lastCheck.current) return checkCode(text);
    const after = (last?: Checked) => {
      if (!last || !awaitsZone(last.result, text)) return check(text, undefined, purpose.current);
      const kept = last.result.reason === 'bad_zone' ? '' : (last.withSeal?.zones ?? '');
      return check(last.code, undefined, purpose.current, { ...last.withSeal, zones: `${kept}\n${text}` });
    };
    return show(lastCheck.current.then(after), { mayBeSeal: true });
  };
  const checkFor = (chosen: string) => {
    purpose.current = chosen;
    void checkCode(checked!.code, checked!.chip);
  };
  const fail = (e: Error) => (setError(e), setBusy(false));
  const checkChip = async (files: File[], code?: string) => {
    setBusy(true);
    const chip = await chipFilesIn(files);
    if (!chip) throw files.some(({ size }) => size === 0) ? new BadFile('empty_file') : new Error(t('chip.none'));
    await checkCode(code, chip);
  };
  const checkFiles = async (files: File[]) => {
    if (files.length === 0) return;
    setChecked(undefined);
    setBusy(true);
    const chip = await chipFilesIn(files);
    if (chip) return checkCode(undefined, chip);
    const found = (await isTravellerList(files[0])) ? { ...UNREADABLE, traveller_list: true } : await codesInFile(files[0]).catch(unreadable);
    if (Array.isArray(found)) return checkScan(papersAmong(found)[0]);
    lastCheck.current = undefined;
    setChecked({ answer: 'unreadable', offline: false, result: found });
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
      {checked && !busy ? (
        <Result
          checked={checked}
          agency={about.agency}
          onNext={() => setChecked((lastCheck.current = undefined))}
          onChip={(files) => (checked.code ? checkChip(files, checked.code) : checkFiles(files)).catch(fail)}
          onAgain={(more) => checkCode(checked.code, checked.chip, { ...checked.withSeal, ...more })}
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
              <input type="file" accept="image/*,.pdf,.txt,.json,.bin,.hex" onChange={(e) => checkFiles(takeFiles(e.currentTarget)).catch(fail)} />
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
      <Scanned onCode={checkScan} onLine={() => (newest.current++, setChecked(undefined), setBusy(false))} busy={busy} />
    </div>
  );
}
