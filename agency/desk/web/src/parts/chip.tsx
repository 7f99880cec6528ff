import { useState } from 'preact/hooks';
import { type Json, send } from '../desk';
import { duration, language, number, t, time, word } from '../words';
import { hexOf } from '../reader/symbols';
import { BadFile } from './bad_file';
import { Portrait } from './portrait';
import { Trouble } from './trouble';

/** What a chip reader has saved, by the options of `verify` that take it. */
export type ChipFiles = Partial<Record<'chip' | 'sod' | 'dg2' | 'dtc', Uint8Array>>;

// ICAO 9303 gives each file of a chip its own first byte. These are letters, so the next bytes must not be those of a text.
const BEGINNINGS: [keyof ChipFiles, RegExp][] = [
  ['chip', /^61..5f1f/],
  ['sod', /^778[1-4]/],
  ['dg2', /^758[1-4]/],
  ['dtc', /^30(81..|82....|83......)0201..30/],
];
// The program refuses a file of this size, so more need not be sent.
const TOO_LONG = (4 << 20) + 1;

// They serve for the next people, too. They are chosen apart from the chip's files, because a reader may save certificates from
// the chip, and these must not be trusted.
let certificates: Blob[] = [];

// A reader overwrites its files, and the browser cannot read a file that has changed since it was chosen.
const copyOf = async (file: File) => new Blob([await file.slice(0, TOO_LONG).arrayBuffer()]);

/** Those of the files that are of a chip; none if there are none. Throws if they are of several chips. */
export async function chipFilesIn(files: File[]): Promise<ChipFiles | undefined> {
  let found: ChipFiles | undefined;
  for (const file of files) {
    const bytes = new Uint8Array(await file.slice(0, TOO_LONG).arrayBuffer());
    const beginning = hexOf(bytes.subarray(0, 10));
    const kind = BEGINNINGS.find(([, pattern]) => pattern.test(beginning))?.[0];
    if (!kind) continue;
    if (found?.[kind] && found[kind].join() !== bytes.join()) throw new Error(t('chip.several'));
    found = { ...found, [kind]: bytes };
  }
  return found;
}

/** The same for files that the officer has chosen as a chip's. Throws if they are none. */
export async function chosenChip(files: File[]): Promise<ChipFiles> {
  const chip = await chipFilesIn(files);
  if (!chip) throw files.some(({ size }) => size === 0) ? new BadFile('empty_file') : new Error(t('chip.none'));
  return chip;
}

/** A reader saves each chip under the same names, and an input does not report the same choice twice. */
export function takeFiles(input: HTMLInputElement): File[] {
  const files = [...input.files!];
  input.value = '';
  return files;
}

/** Sends the states' certificates that the officer has chosen, for the option `csca`. */
export const sendCertificates = () => Promise.all(certificates.map((file) => send(file, 'bin')));

/** The fields of a request for this chip. They hold its files themselves, so that the desk writes none of them. */
export function chipOptions(chip: ChipFiles): Partial<Record<keyof ChipFiles, string>> {
  const asData = (bytes: Uint8Array) => 'data:;base64,' + btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return Object.fromEntries(Object.entries(chip).map(([name, bytes]) => [name, asData(bytes)]));
}

// These mean the same to an officer.
const SIGNER: Record<string, string> = {
  not_read: 'not_checked',
  no_certificate: 'no_csca',
  not_yet_valid: 'unsupported',
  other_purpose: 'unsupported',
  signing_time: 'unsupported',
};

const countryName = (code = '') => (/^[A-Z]{2}$/.test(code) ? new Intl.DisplayNames(language, { type: 'region' }).of(code) : code);

/** What was compared and what was not: `chip` of the program's answer. */
function ChipFindings({ of: { attributes, data_group_1, portrait, data_groups, signed_not_given, zone, signer, revocation } }: { of: Json }) {
  const thatAre = (state: string, compared: Record<string, string> = {}) => Object.keys(compared).filter((name) => compared[name] === state);
  const named = (state: string) => thatAre(state, attributes).map((name) => word('attribute', name));
  const groups = (state: string) => [thatAre(state, data_groups).map((group) => `DG${group}`).join(', ')];
  const list = signer.master_list;
  // Without `attributes` there was no code, and so no record to compare the chip with.
  const rows: [string, (string | false | undefined)[]][] = [
    [t('chip.data'), [attributes && word('chip.is', data_group_1)]],
    [t('chip.portrait'), [attributes && (portrait === 'same' ? t('chip.portrait_same') : word('chip.is', portrait))]],
    [t('chip.groups.differs'), groups('differs')],
    [t('chip.groups.same'), groups('same')],
    [t('chip.groups.not_read'), groups('not_read')],
    [t('chip.groups.not_given'), [signed_not_given?.map((group: number) => `DG${group}`).join(', ')]],
    [t('chip.zone'), [!attributes && word('chip.zone', zone)]],
    [
      t('chip.signer'),
      [word('chip.signer', SIGNER[signer.state] ?? signer.state), countryName(signer.country), list && !list.anchored && t('chip.list_unconfirmed')],
    ],
    [
      t('chip.revocation'),
      [
        word('chip.revocation', revocation.state),
        revocation.revoked_at && time(revocation.revoked_at),
        revocation.issued_at && t('chip.list_age', { age: duration(revocation.age_seconds) }),
      ],
    ],
    [t('chip.is.differs'), named('differs')],
    [t('chip.is.same'), named('same')],
    [t('chip.is.not_read'), named('not_read')],
  ];
  return (
    <div class="attributes">
      <dl aria-label={t('chip.findings')}>
        {rows
          .filter(([, lines]) => lines.some(Boolean))
          .map(([label, lines]) => (
            <div key={label}>
              <dt>{label}</dt>
              <dd>{lines.map((line) => line && <div key={line}>{line}</div>)}</dd>
            </div>
          ))}
      </dl>
    </div>
  );
}

/** The portrait, if the program has found that its hash matches. */
export function ChipPortrait({ of, files }: { of: Json; files?: ChipFiles }) {
  const file = files?.dtc ?? files?.dg2;
  return file && (of.picture || of.picture_problem) ? <Portrait file={file} picture={of.picture} /> : null;
}

/** Lets the officer choose the states' certificates, which serve for chips and seals. */
export function ChooseCertificates({ onChosen }: { onChosen: () => void }) {
  const [count, setCount] = useState(certificates.length);
  const keep = async (files: FileList) => {
    certificates = await Promise.all(Array.from(files, copyOf));
    setCount(certificates.length);
    onChosen();
  };
  return (
    <div class="certificates">
      <p class="hint">{count > 0 ? t('chip.certificates_kept', { count: number(count) }) : t('chip.certificates_how')}</p>
      <label class="button quiet">
        {t('chip.certificates')}
        <input type="file" multiple onChange={(e) => keep(e.currentTarget.files!)} />
      </label>
    </div>
  );
}

interface Props {
  result: Json;
  checked?: ChipFiles;
  onChip: (chip: ChipFiles) => void;
  /** The same chip must be checked with other certificates. */
  onAgain: () => void;
}

/** Asks for the passport's chip, and lists what was found on it. That stays folded unless it explains a doubt or a refusal. */
export function Chip({ result: { chip, answer }, checked, onChip, onAgain }: Props) {
  const [error, setError] = useState<Error>();
  const isRefused = answer === 'not_verified';
  if (!chip && isRefused) return null;
  return (
    <div class="folds">
      <details open={Boolean(chip) && chip.reason !== 'accepted'}>
        <summary>{t(chip ? 'chip.findings' : 'chip.title')}</summary>
        {chip ? <ChipFindings of={chip} /> : <p>{t('chip.how')}</p>}
        {!isRefused && (
          <>
            <label class="button quiet">
              {t('chip.choose')}
              <input type="file" multiple onChange={(e) => chosenChip(takeFiles(e.currentTarget)).then(onChip, setError)} />
            </label>
            <ChooseCertificates onChosen={() => (checked?.sod || checked?.dtc) && onAgain()} />
          </>
        )}
      </details>
      {error && <Trouble error={error} />}
      {chip && <p class="hint">{t('chip.copy')}</p>}
    </div>
  );
}
