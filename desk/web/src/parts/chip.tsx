import { useState } from 'preact/hooks';
import { type Json, send } from '../desk';
import { duration, language, number, t, time, word } from '../words';

/** What a chip reader has saved, by the options of `verify` that take it. */
export interface ChipFiles {
  chip?: Blob;
  sod?: Blob;
}

// ICAO 9303 gives each file of a chip its own first byte.
const FIRST_BYTES: Record<number, keyof ChipFiles> = { 0x61: 'chip', 0x77: 'sod' };
// The program refuses a file of this size, so more need not be sent.
const TOO_LONG = (4 << 20) + 1;

// They serve for the next people, too. They are chosen apart from the chip's files, because a reader may save certificates from
// the chip, and these must not be trusted.
let certificates: Blob[] = [];

// A reader overwrites its files, and the browser cannot read a file that has changed since it was chosen.
const copyOf = async (file: File) => new Blob([await file.slice(0, TOO_LONG).arrayBuffer()]);

async function sorted(files: Iterable<File>): Promise<ChipFiles> {
  const found: ChipFiles = {};
  for (const file of files) {
    const [first] = new Uint8Array(await file.slice(0, 1).arrayBuffer());
    const kind = FIRST_BYTES[first];
    if (kind) found[kind] = await copyOf(file);
  }
  return found;
}

/** The options of `verify` for this chip. */
export async function chipOptions(chip: ChipFiles) {
  const options: Record<string, string | string[]> = {};
  for (const [name, file] of Object.entries(chip)) options[name] = await send(file, 'bin');
  if (chip.sod) options.csca = await Promise.all(certificates.map((file) => send(file, 'bin')));
  return options;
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
export function ChipFindings({ of: { attributes, data_group_1, portrait, signer, revocation } }: { of: Json }) {
  const named = (state: string) =>
    Object.keys(attributes)
      .filter((name) => attributes[name] === state)
      .map((name) => word('attribute', name));
  const list = signer.master_list;
  const rows: [string, (string | false | undefined)[]][] = [
    [t('chip.data'), [word('chip.is', data_group_1)]],
    [t('chip.portrait'), [portrait === 'same' ? t('chip.portrait_same') : word('chip.is', portrait)]],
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
          .filter(([, lines]) => lines.length > 0)
          .map(([label, lines]) => (
            <div key={label}>
              <dt>{label}</dt>
              <dd>{lines.map((line) => line && <div key={line}>{line}</div>)}</dd>
            </div>
          ))}
      </dl>
      <p class="hint">{t('chip.copy')}</p>
    </div>
  );
}

/** Asks for the chip of the passport whose record was just checked. Without a file of a chip, `onFiles` gets {}. */
export function Chip({ checked, onFiles }: { checked?: ChipFiles; onFiles: (files: ChipFiles) => void }) {
  const [count, setCount] = useState(certificates.length);
  const keep = async (files: FileList) => {
    certificates = await Promise.all(Array.from(files, copyOf));
    setCount(certificates.length);
    if (checked?.sod) onFiles(checked);
  };
  return (
    <div class="chip">
      {!checked && <h2>{t('chip.title')}</h2>}
      {!checked && <p>{t('chip.how')}</p>}
      <p class="hint">{count > 0 ? t('chip.certificates_kept', { count: number(count) }) : t('chip.certificates_how')}</p>
      <div class="choices">
        <label class="button quiet">
          {t('chip.choose')}
          <input type="file" multiple onChange={async (e) => onFiles(await sorted(e.currentTarget.files!))} />
        </label>
        <label class="button quiet">
          {t('chip.certificates')}
          <input type="file" multiple onChange={(e) => keep(e.currentTarget.files!)} />
        </label>
      </div>
    </div>
  );
}
