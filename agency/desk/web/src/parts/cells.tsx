// Correcting the cells of a table on the page. The program makes a copy with them; the person's file stays as it is.
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { read, saveAs } from '../desk';
import { t } from '../words';

/** New texts by line, and by the position of the column. */
export type Edits = Record<string, Record<string, string>>;

/** As `records mend` gives it: some rows as the file has them. */
export interface Cells {
  columns: string[];
  rows: Record<string, string[]>;
}

/** The desk's names of the corrected copy, and of the list of corrections. */
export interface MendedFiles {
  out: string;
  changes: string;
}

export interface Mending {
  cells: Cells;
  edits: Edits;
  onEdit: (line: string, column: number, text: string) => void;
}
export const MendingContext = createContext<Mending | undefined>(undefined);

/** The edits with this one. The file's own text takes a correction back. */
export function withEdit(edits: Edits, cells: Cells, line: string, column: number, text: string): Edits {
  const row: Edits[string] = { ...edits[line], [column]: text };
  if (text === cells.rows[line][column]) delete row[column];
  return Object.fromEntries(Object.entries({ ...edits, [line]: row }).filter(([, texts]) => Object.keys(texts).length > 0));
}

/** Refused rows are kept as text. Those of a workbook have lost their marks, so a struck row would come back as valid. */
export const namesWorkbook = (name: string) => /\.xls[xm]$/i.test(name);

const keyOf = (name: string) => name.toLowerCase().replace(/_/g, ' ');

/** Fields for the cells that a finding names: "Born", or "Book+Number". The line's other cells are folded away. */
export function CellFields({ line, column }: { line: number; column: string }) {
  const mending = useContext(MendingContext);
  const row = mending?.cells.rows[line];
  if (!mending || !row) return null;
  const { columns } = mending.cells;
  const named = [column, ...column.split('+')].map(keyOf);
  const all = columns.map((_, at) => at).filter((at) => columns[at] && !columns[at].startsWith('⚠'));
  const isNamed = (at: number) => named.includes(keyOf(columns[at]));
  const field = (at: number) => {
    const text = mending.edits[line]?.[at] ?? row[at];
    return (
      <label key={`${at} ${text}`}>
        <bdi>{columns[at]}</bdi>
        <span class="unseen"> {t('register.line', { line })}</span>
        <input defaultValue={text} dir="auto" autocomplete="off" spellcheck={false} onChange={(e) => mending.onEdit(String(line), at, e.currentTarget.value)} />
      </label>
    );
  };
  return (
    <div class="cells">
      {all.filter(isNamed).map(field)}
      <details>
        <summary>{t('cells.others')}</summary>
        <div class="cells">{all.filter((at) => !isNamed(at)).map(field)}</div>
      </details>
    </div>
  );
}

/** For the register, which still has the mistakes. */
export function SaveCorrections({ files, name }: { files: MendedFiles; name: string }) {
  const stem = name.replace(/\.\w+$/, '');
  const saveList = async () => {
    const text = await (await read(files.changes)).text(); // without the mark at the beginning
    const headings = [t('cells.line'), t('cells.column'), t('cells.old'), t('differences.after')].map((heading) => `"${heading}"`);
    const worded = text.replace(/^"line"(.).*/, (_, delimiter) => headings.join(delimiter));
    saveAs(new Blob(['\ufeff', worded], { type: 'text/csv' }), `${stem}-${t('cells.list_name')}.csv`);
  };
  const saveCopy = async () => saveAs(await read(files.out, 'text/csv'), `${stem}-${t('cells.copy_name')}.csv`);
  return (
    <>
      <p>{t('cells.register')}</p>
      <div class="choices actions">
        <button type="button" class="quiet" onClick={saveList}>
          {t('cells.save_list')}
        </button>
        <button type="button" class="quiet" onClick={saveCopy}>
          {t('cells.save_copy')}
        </button>
      </div>
    </>
  );
}

/** What the person has corrected so far. */
export function Edited({ mending: { cells, edits, onEdit }, files, name }: { mending: Mending; files: MendedFiles; name: string }) {
  const all = Object.entries(edits).flatMap(([line, texts]) => Object.entries(texts).map(([at, text]) => ({ line, at: Number(at), text })));
  return (
    <section class="task">
      <h2>{t('cells.title')}</h2>
      <ul>
        {all.map(({ line, at, text }) => (
          <li class="head" key={`${line} ${at}`}>
            <span class="breakable">
              {t('register.line', { line })} · <bdi>{cells.columns[at]}</bdi>: <del dir="auto">{cells.rows[line][at] || '—'}</del> <ins dir="auto">{text || '—'}</ins>
            </span>
            <button type="button" class="quiet" onClick={() => onEdit(line, at, cells.rows[line][at])}>
              {t('cells.undo')}
            </button>
          </li>
        ))}
      </ul>
      <SaveCorrections files={files} name={name} />
    </section>
  );
}
