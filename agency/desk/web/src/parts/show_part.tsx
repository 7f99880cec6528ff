// A holder chooses some attributes, and gets a code that shows only these.
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { validityOf } from '../../../../verifier/src/validity';
import { type Key, t } from '../words';
import { why } from './answer';
import { Attributes, isCode, labelOfRow, useWords } from './attributes';
import type { Paper } from './codes';
import { Heading } from './heading';
import { saveAs } from './save';
import { withAbsentGivenNames } from './whole_name';

/** What there is to choose from: all of the holder's file, or what the code on a certificate shows. */
export interface Held {
  record_type: string;
  attributes: Record<string, string>;
  /** The holder's file has the full record, so it can also prove what the record lacks. */
  isFile?: boolean;
}

export const isHoldersFile = (text: string) => text.trimStart().startsWith('{');

export interface Choice {
  names: string[];
  withholdsEnd: boolean;
}

export const NO_CHOICE: Choice = { names: [], withholdsEnd: false };

export interface Code {
  names: string[]; // all that it shows, which may be more than was chosen
  picture: Blob;
  toSave?: Blob; // if that is another picture
  status: string | null; // null: it can be checked with a network only
}

const PIXELS_PER_SQUARE = 10;

/** Phones keep pictures of dots, not drawings. `text` is SVG, with one unit for each square. */
export async function asDots(text: string): Promise<Blob> {
  const side = Number(/viewBox="0 0 (\d+)/.exec(text)![1]) * PIXELS_PER_SQUARE;
  const sized = text.replace('<svg ', `<svg width="${side}" height="${side}" `);
  const image = new Image();
  image.src = URL.createObjectURL(new Blob([sized], { type: 'image/svg+xml' }));
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = canvas.height = side;
  canvas.getContext('2d')!.drawImage(image, 0, 0);
  URL.revokeObjectURL(image.src);
  return new Promise((resolve) => canvas.toBlob((picture) => resolve(picture!), 'image/png'));
}

const NAME_AND_BIRTH = ['family_name', 'given_name', 'family_name_latin', 'given_name_latin', 'birth_date'];

/** The least that shows that somebody is of age now; nothing if it cannot be shown. */
function ofAge(of: Record<string, string>): string[] {
  const today = new Date();
  if ('death_date' in of) return [];
  if (of.over_18_at_issue === 'true') return ['over_18_at_issue'];
  if (Number(of.birth_year) < today.getFullYear() - 18) return ['birth_year'];
  return new Date(of.adult_from ?? NaN) <= today ? ['adult_from'] : [];
}

function usefulSets(of: Record<string, string>): [Key, string[]][] {
  const sets: [Key, string[]][] = [
    ['show.of_age', ofAge(of)],
    ['show.name_and_birth', 'birth_date' in of ? NAME_AND_BIRTH.filter((name) => name in of) : []],
    ['show.everything', Object.keys(of)],
  ];
  return sets.filter(([, names]) => names.length > 0);
}

/** What a check misses in a code that shows only these attributes. */
function hiddenEnd(type: string, shown: Record<string, string | null>) {
  const validity = validityOf(type, shown, BigInt(Date.now()));
  return validity === 'expiry_not_disclosed' || validity === 'end_not_disclosed' ? validity : undefined;
}

/** Whether a file has more than the certificate that could be opened at once. */
export const hasSeveral = (papers: Paper[]) => papers.some(({ code }) => code) && papers.some(({ code }) => code !== papers[0].code);

interface WhichProps {
  papers: Paper[];
  /** Says whose certificate a code is. */
  describe?: (code: string) => ComponentChildren;
  onOpen: (code: string) => void;
}

/** Lists every page or code of a file, also those that cannot be read. */
export function WhichCertificate({ papers, describe, onOpen }: WhichProps) {
  return (
    <section>
      <Heading>{t('show.which')}</Heading>
      {papers.map(({ from, code, result }) => (
        <div key={from} class="kept" role="group" aria-label={from}>
          {code && describe?.(code)}
          <p class="hint" dir="auto">{from}</p>
          {code ? <button type="button" onClick={() => onOpen(code)}>{t('menu.show')}</button> : <p>{why(result)}</p>}
        </div>
      ))}
    </section>
  );
}

interface ChooseProps {
  held: Held;
  before: Choice;
  busy: boolean;
  onChosen: (choice: Choice) => void;
}

export function Choose({ held, before, busy, onChosen }: ChooseProps) {
  const [chosen, setChosen] = useState(new Set(before.names));
  const [withholdsEnd, setWithholdsEnd] = useState(before.withholdsEnd);
  const end = hiddenEnd(held.record_type, {});
  const sections = useWords(held.record_type, held.attributes);
  const record = { type: held.record_type, of: held.attributes, isDisclosure: !held.isFile };
  const choose = (names: string[]) => onChosen({ names: held.isFile ? withAbsentGivenNames(names, held.attributes) : names, withholdsEnd });
  const tick = (names: string[], on: boolean) => {
    const next = new Set(chosen);
    for (const name of names) next[on ? 'add' : 'delete'](name);
    setChosen(next);
  };
  return (
    <section>
      <Heading>{t('show.what')}</Heading>
      {end && (
        <div class="ticks bare explained">
          <label>
            <input type="checkbox" checked={!withholdsEnd} onChange={(event) => setWithholdsEnd(!event.currentTarget.checked)} />
            <span>
              {t(end === 'end_not_disclosed' ? 'show.with_end' : 'show.with_expiry')} <span class="hint">{t('show.without_end')}</span>
            </span>
          </label>
        </div>
      )}
      <div class="choices">
        {usefulSets(held.attributes).map(([key, names]) => (
          <button type="button" key={key} disabled={busy} onClick={() => choose(names)}>
            {t(key)}
          </button>
        ))}
      </div>
      <h2>{t('show.choose')}</h2>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          choose(Object.keys(held.attributes).filter((name) => chosen.has(name)));
        }}
      >
        {sections.map(({ heading, rows }) => (
          <fieldset key={heading} class="ticks">
            <legend>{heading || t('show.others')}</legend>
            {rows.map(({ label, value, in_english, attributes }) => (
              <label key={label}>
                <input
                  type="checkbox"
                  checked={attributes.every((name) => chosen.has(name))}
                  onChange={(event) => tick(attributes, event.currentTarget.checked)}
                />
                <span>{labelOfRow({ label, value, in_english, attributes }, record)}</span>
                <strong dir="auto" class={isCode(value) ? 'breakable' : undefined}>
                  {value || in_english}
                </strong>
              </label>
            ))}
          </fieldset>
        ))}
        <button disabled={busy || chosen.size === 0}>{t('show.make')}</button>
      </form>
    </section>
  );
}

interface ReadyProps {
  held: Held;
  code: Code;
  /** Where the code can be checked, in the page's own words. */
  children?: ComponentChildren;
  onOther: () => void;
  onNext: () => void;
}

export function Ready({ held, code, children, onOther, onNext }: ReadyProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  const address = useMemo(() => URL.createObjectURL(code.picture), [code.picture]);
  const shown = useMemo(() => Object.fromEntries(code.names.map((name) => [name, held.attributes[name] ?? null])), [code.names]);
  const hidden = hiddenEnd(held.record_type, shown);
  useEffect(() => {
    heading.current?.focus();
    return () => URL.revokeObjectURL(address);
  }, [address]);
  return (
    <section class="code">
      <h1 tabIndex={-1} ref={heading}>
        {t('show.ready')}
      </h1>
      {code.status && code.status !== 'valid' && (
        <p class="trouble" role="alert">
          {t('show.not_valid', { status: t(`status.${code.status}` as Key) })}
        </p>
      )}
      {hidden && (
        <p class="trouble" role="alert">
          {t(hidden === 'end_not_disclosed' ? 'show.hides_end' : 'show.hides_expiry')}
        </p>
      )}
      <img src={address} alt={t('show.picture')} />
      <div>
        {children}
        <p>{t('show.says')}</p>
        <Attributes type={held.record_type} of={shown} isDisclosure />
        {!children && <p class="hint">{t(code.status ? 'show.anywhere' : 'show.network_only')}</p>}
        <div class="choices">
          <button type="button" onClick={() => saveAs(code.toSave ?? code.picture, 'code.png')}>
            {t('show.save')}
          </button>
          <button type="button" onClick={() => print()}>
            {t('print')}
          </button>
          <button type="button" class="quiet" onClick={onOther}>
            {t('show.other')}
          </button>
          <button type="button" class="quiet" onClick={onNext}>
            {t('show.next')}
          </button>
        </div>
      </div>
    </section>
  );
}
