import { useEffect, useState } from 'preact/hooks';
import { readScan } from '../../../../verifier/src/scan';
import { callAsJob } from '../call';
import { type About, type Json, saveAs, send } from '../desk';
import { ADDRESS_ONLY, documentOf, headline, UNREADABLE, unreadable, why } from '../parts/answer';
import { BadFile } from '../parts/bad_file';
import { whose } from '../parts/catalogue';
import { codesInFile, countPages, isAddress } from '../parts/codes';
import { tableFile } from '../parts/table_file';
import { Heading } from '../parts/heading';
import { isMeantAsList } from '../parts/traveller_list';
import { Travellers } from '../parts/travellers';
import { Trouble } from '../parts/trouble';
import { type Key, number, t } from '../words';
import { watchUnsaved } from '../parts/unsaved';
import { check, type Checked } from './check';

interface Line {
  from: string;
  code?: string; // none: nothing could be read
  answer: Checked['answer'];
  result: Json;
}

interface Progress {
  doing: Key;
  done: number;
  of: number;
}

// What needs somebody's attention comes first.
const ORDER: Checked['answer'][] = ['not_verified', 'unreadable', 'not_checked', 'status_unknown', 'verified'];

async function linesIn(file: File, onPage: (done: number) => void): Promise<Line[]> {
  const codes = await codesInFile(file, onPage).catch(unreadable);
  if (!Array.isArray(codes)) return [{ from: file.name, answer: 'unreadable', result: codes }];
  const line = (from: string, code?: string): Line =>
    code && isAddress(code) ? { from, answer: 'unreadable', result: ADDRESS_ONLY } : { from, code, answer: 'unreadable', result: UNREADABLE };
  if (codes.length === 0) return [line(file.name)];
  return codes.map((code, i) => line(codes.length > 1 ? t('list.from', { file: file.name, line: number(i + 1) }) : file.name, code));
}

/** The program ends a line at other control characters, too, and each line must get exactly one verdict. */
const isOneLine = (code: string) => !/\p{Cc}/u.test(code) && readScan(code) === code;

/** One question for all. Without the network, what the desk has kept must do. */
async function checkTogether(lines: Line[], onProgress: (done: number, of: number) => void): Promise<void> {
  if (lines.length === 0) return;
  const file = await send(lines.map(({ code }) => code).join('\n'), 'txt');
  const { objects } = await callAsJob('verify lines', { file, or_offline: true }, { onProgress: (job) => onProgress(job.progress, lines.length) });
  lines.forEach((line, i) => Object.assign(line, { answer: objects[i].answer, result: objects[i] }));
}

const holderOf = ({ result }: Line) => whose(result.attributes ?? result.passport?.zone ?? {});

function report(lines: Line[]): Blob {
  const headings: Key[] = ['list.result', 'list.why', 'list.whose', 'issuer', 'attestation', 'list.where'];
  const rows = lines.map((line) => [
    headline(line.result),
    why(line.result),
    holderOf(line),
    line.result.issuer_name ?? '',
    String(line.result.attestation_number ?? ''),
    line.from,
  ]);
  return tableFile([headings.map((key) => t(key)), ...rows]);
}

function Results({ lines, onNext }: { lines: Line[]; onNext: () => void }) {
  const valid = lines.filter(({ answer }) => answer === 'verified').length;
  return (
    <section>
      <Heading>
        {t('list.summary', { valid: number(valid), all: number(lines.length) })}
      </Heading>
      <div class="choices">
        <button type="button" onClick={() => saveAs(report(lines), 'report.csv')}>
          {t('list.save')}
        </button>
        <button type="button" class="quiet" onClick={() => print()}>
          {t('print')}
        </button>
        <button type="button" class="quiet" onClick={onNext}>
          {t('list.next')}
        </button>
      </div>
      <table class="answers stacked">
        <thead>
          <tr>
            <th scope="col">{t('list.result')}</th>
            <th scope="col">{t('list.whose')}</th>
            <th scope="col">{t('list.where')}</th>
          </tr>
        </thead>
        <tbody>
          {lines.map((line) => (
            <tr key={line.from} class={line.answer}>
              <td>
                <strong>{headline(line.result)}</strong> {why(line.result) || documentOf(line.result)}
              </td>
              <td dir="auto">{holderOf(line)}</td>
              <td dir="auto" class="hint breakable">
                {line.from}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

// What the page shows when somebody comes back from another page. A passenger list's queries would be spent again otherwise.
let last: { lines?: Line[]; travellerFiles?: File[] } = {};

export function List({ about }: { about: About }) {
  const [progress, setProgress] = useState<Progress>();
  const [{ lines, travellerFiles }, setShown] = useState(last);
  const setLines = (checked?: Line[]) => setShown((last = { lines: checked }));
  const setTravellerFiles = (files?: File[]) => setShown((last = { travellerFiles: files }));
  const [error, setError] = useState<Error>();

  // The work is done in this page, and would be lost with it.
  useEffect(() => watchUnsaved(() => !!progress), [!progress]);

  const checkAll = async (files: File[]) => {
    setProgress({ doing: 'list.reading', done: 0, of: files.length });
    const areLists: boolean[] = [];
    for (const file of files) areLists.push(await isMeantAsList(file));
    if (files.length === 1 && files[0].size === 0) throw new BadFile('empty_file');
    if (areLists.every(Boolean)) return setTravellerFiles(files);
    if (areLists.some(Boolean)) throw new Error(t('travellers.mixed'));
    const pages: number[] = [];
    for (const file of files) pages.push(await countPages(file));
    const sum = (counts: number[]) => counts.reduce((all, count) => all + count, 0);
    const found: Line[] = [];
    for (const [i, file] of files.entries()) {
      const onPage = (done: number) => setProgress({ doing: 'list.reading', done: sum(pages.slice(0, i)) + done, of: sum(pages) });
      onPage(0);
      found.push(...(await linesIn(file, onPage)));
    }
    await checkTogether(
      found.filter(({ code }) => code && isOneLine(code)),
      (done, of) => setProgress({ doing: 'list.checking', done, of }),
    );
    for (const line of found.filter(({ code }) => code && !isOneLine(code))) Object.assign(line, await check(line.code!));
    setLines(found.sort((a, b) => ORDER.indexOf(a.answer) - ORDER.indexOf(b.answer)));
  };
  const start = async (chosen: FileList | null | undefined) => {
    if (!chosen?.length || progress) return;
    setError(undefined);
    await checkAll([...chosen]).catch(setError);
    setProgress(undefined);
  };

  if (travellerFiles) return <Travellers files={travellerFiles} about={about} onNext={() => setTravellerFiles(undefined)} />;
  if (lines) return <Results lines={lines} onNext={() => setLines(undefined)} />;
  return (
    <section
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        void start(event.dataTransfer?.files);
      }}
    >
      <h1>{t('list.title')}</h1>
      <p>{t('list.how')}</p>
      {progress ? (
        <>
          <label for="progress">{t(progress.doing, { done: number(progress.done), all: number(progress.of) })}</label>
          <progress id="progress" value={progress.done} max={progress.of} />
        </>
      ) : (
        <label class="button">
          {t('list.open')}
          <input type="file" multiple accept="image/*,.pdf,.txt,.json,.edi,.csv,.tsv,.xlsx" onChange={(event) => start(event.currentTarget.files)} />
        </label>
      )}
      {error && <Trouble error={error} />}
    </section>
  );
}
