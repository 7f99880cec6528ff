import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { type About, saveAs } from '../desk';
import { headline, why } from '../parts/answer';
import { BadFile } from '../parts/bad_file';
import { checkPapers } from '../parts/check_codes';
import { countPages, type Paper, papersInFile } from '../parts/codes';
import { joinVerdicts } from '../parts/join';
import { holderOf, Papers } from '../parts/papers';
import { tableFile } from '../parts/table_file';
import { isMeantAsList } from '../parts/traveller_list';
import { Travellers } from '../parts/travellers';
import { Trouble } from '../parts/trouble';
import { type Key, number, t } from '../words';
import { watchUnsaved } from '../parts/unsaved';

interface Progress {
  doing: Key;
  done: number;
  of: number;
}

function report(lines: Paper[]): Blob {
  const headings: Key[] = ['list.result', 'list.why', 'list.whose', 'issuer', 'attestation', 'list.where'];
  const rows = joinVerdicts(lines).worstFirst.map((line) => [
    headline(line.result),
    why(line.result),
    holderOf(line),
    line.result.issuer_name ?? '',
    String(line.result.attestation_number ?? ''),
    line.from,
  ]);
  return tableFile([headings.map((key) => t(key)), ...rows]);
}

function Results({ lines, onNext }: { lines: Paper[]; onNext: () => void }) {
  return (
    <Papers papers={lines}>
      <button type="button" onClick={() => saveAs(report(lines), 'report.csv')}>
        {t('list.save')}
      </button>
      <button type="button" class="quiet" onClick={() => print()}>
        {t('print')}
      </button>
      <button type="button" class="quiet" onClick={onNext}>
        {t('list.next')}
      </button>
    </Papers>
  );
}

// What the page shows when somebody comes back from another page. A passenger list's queries would be spent again otherwise.
let last: { lines?: Paper[]; travellerFiles?: File[] } = {};

export function List({ about }: { about: About }) {
  const [progress, setProgress] = useState<Progress>();
  const [{ lines, travellerFiles }, setShown] = useState(last);
  const setLines = (checked?: Paper[]) => setShown((last = { lines: checked }));
  const setTravellerFiles = (files?: File[]) => setShown((last = { travellerFiles: files }));
  const [error, setError] = useState<Error>();
  const [isCheckingList, setCheckingList] = useState(false);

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
    const found: Paper[] = [];
    for (const [i, file] of files.entries()) {
      const onPage = (done: number) => setProgress({ doing: 'list.reading', done: sum(pages.slice(0, i)) + done, of: sum(pages) });
      onPage(0);
      found.push(...(await papersInFile(file, { most: Infinity, onPage })));
    }
    await checkPapers(found, (done, of) => setProgress({ doing: 'list.checking', done, of }));
    setLines(found);
  };
  const start = async (chosen: FileList | null | undefined) => {
    if (!chosen?.length || progress || isCheckingList) return;
    setShown((last = {})); // The last report must not pass for that of these files, even if they cannot be read.
    setError(undefined);
    await checkAll([...chosen]).catch(setError);
    setProgress(undefined);
  };

  // A file counts wherever it is dropped, also on a report.
  useLayoutEffect(() => {
    const allow = (event: DragEvent) => event.preventDefault();
    const take = (event: DragEvent) => {
      event.preventDefault();
      void start(event.dataTransfer?.files);
    };
    addEventListener('dragover', allow);
    addEventListener('drop', take);
    return () => {
      removeEventListener('dragover', allow);
      removeEventListener('drop', take);
    };
  });

  if (travellerFiles) return <Travellers files={travellerFiles} about={about} onChecking={setCheckingList} onNext={() => setTravellerFiles(undefined)} />;
  if (lines) return <Results lines={lines} onNext={() => setLines(undefined)} />;
  return (
    <section>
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
