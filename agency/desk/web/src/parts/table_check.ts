// What the program makes of a table, with all that a person has said about it and corrected in it.
import type { RequestOf } from '../call';
import { type DeskError, newFile, run, send } from '../desk';
import type { DoubtQuestion } from '../operations';
import type { Cells, Edits, MendedFiles } from './cells';
import { statedAnswers } from './doubts';
import { type Checked, type Held, heldIn, isSameFinding } from './findings';
import { hasOpenColumn, type Proposal, type Question, type Said, withConfirmation, withoutAnswers } from './proposal';
import { whyNoPeriod } from './retention';
import { callWithVault } from './vault';

export interface Source {
  name: string; // as the person calls it
  file: string; // as the desk calls it
  /** Of rows that were refused earlier: their item of the start page, and the mapping that they had. */
  kept?: { item: string; mapping: string };
}

export interface Table extends Source {
  mapping: string;
  proposal?: Proposal;
  /** There is no proposal until this question is answered. */
  encoding_question?: Question;
  checked?: Checked;
  /** The rows that wait for a decision, and what the clerk has decided. */
  held?: Held;
  decide?: string;
  /** The doubts that it has raised, and the answers with which it was checked. */
  doubts: DoubtQuestion[];
  answers?: RequestOf<'publish'>['doubts'];
  edits: Edits;
  /** Of the lines with a finding or a correction. */
  cells?: Cells;
  mended?: MendedFiles;
  /** It is a workbook whose marks a corrected copy would lose, so it has no `cells`. */
  isFormatted?: boolean;
}

/** The rows that the start page lists under this number. */
export async function keptRows(refused: number, name: string): Promise<Source> {
  const [file, mapping] = [newFile('csv'), newFile('toml')];
  await callWithVault('records refused', { refused, out: file, mapping_out: mapping });
  return { name, file, kept: { item: `refused-${refused}`, mapping } };
}

type Proposed = Pick<Table, 'proposal' | 'encoding_question'>;

async function propose(file: string, mapping: string, { column = {}, value = {}, reading, answer, type, 'keep-years': years }: Said): Promise<Proposed> {
  const pairs = (all: Record<string, string>) => Object.entries(all).flatMap(([what, is]) => is.split('\n').map((one) => `${what}=${one}`));
  const said = { reading, column: pairs(column), value: pairs(value), answer: pairs(type ? { ...answer, type } : answer) };
  const isWrong = years !== undefined && !!whyNoPeriod(years);
  const request = { file, propose: mapping, for_person: true, by_columns: true, keep_years: years && !isWrong ? Number(years) : null, ...said };
  const proposal = (await callWithVault('publish propose', request)) as Proposal | { encoding_question: Question };
  if ('encoding_question' in proposal) return { encoding_question: proposal.encoding_question };
  // The columns stand in for the question "unused", and they also show a type that nobody had to name.
  const isAsked = ({ id, open }: Question) => id !== 'unused' && (id !== 'type' || open || !!type);
  return { proposal: { ...proposal, questions: proposal.questions.filter(isAsked), readings: reading.length, wrong_years: isWrong ? years : undefined } };
}

/** Once a person has chosen every unknown column, the guesses beside them need no button of their own: publishing confirms them. */
async function proposeWithGuesses(file: string, said: Said): Promise<Proposed & Pick<Table, 'mapping'>> {
  let mapping = newFile('toml');
  const first = await propose(file, mapping, said);
  const review = first.proposal?.review;
  const having = (wanted: string) => review?.columns.filter(({ state }) => state === wanted).map(({ name }) => name) ?? [];
  const guessed = having('guessed');
  if (!review || review.asks_type || said.reading.length === 0 || guessed.length === 0 || having('unknown').length > 0) return { ...first, mapping };
  mapping = newFile('toml');
  const { proposal } = await propose(file, mapping, withConfirmation(said, first.proposal!));
  for (const column of proposal!.review.columns) column.is_guess = guessed.includes(column.name);
  // A later choice keeps the guesses as they are shown.
  proposal!.review.confirmation.unshift(...review.confirmation);
  return { proposal: { ...proposal!, readings: said.reading.length }, mapping };
}

async function mend({ file, mapping }: Table, edits: Edits, files?: MendedFiles): Promise<Cells> {
  const cells = await send(JSON.stringify(edits), 'json');
  return (await run({ command: 'records mend', words: [file], options: { mapping, cells, ...files } })).objects[0];
}

/** Without the questions about texts that no cell of the corrected copy has. The mapping stays that of the person's file. */
async function stillAsked(proposal: Proposal, copy: string, said: Said): Promise<Proposal> {
  const meant = proposal.columns.flatMap(({ name, attribute }) => (name && attribute ? [[name, attribute]] : []));
  const { answer } = withoutAnswers(said, (id) => id === 'sheet'); // the copy has no sheets
  const { proposal: now = proposal } = await propose(copy, newFile('toml'), { ...said, type: proposal.record_type, column: { ...Object.fromEntries(meant), ...said.column }, answer });
  const has = (column: string, text: string) => Object.keys(now.columns.find(({ name }) => name === column)?.values ?? { [text]: null }).includes(text);
  const stays = ({ id, kind }: Question) => (kind !== 'sex' && kind !== 'none') || now.questions.some((one) => one.id === id);
  return {
    ...proposal,
    questions: proposal.questions.filter(stays),
    columns: proposal.columns.map((one) => ({ ...one, values: Object.fromEntries(Object.entries(one.values).filter(([text]) => has(one.name, text))) })),
  };
}

/** Finds out what the columns mean, and then whether all rows are good. */
export async function look({ name, file, kept }: Source, said: Said, edits: Edits): Promise<Table> {
  const table: Table = { name, file, kept, edits, doubts: [], ...(kept ? { mapping: kept.mapping } : await proposeWithGuesses(file, said)) };
  if (table.encoding_question) return table;
  if (table.proposal && (table.proposal.missing.length > 0 || table.proposal.review.asks_type || hasOpenColumn(table.proposal))) return table;
  if (Object.keys(edits).length > 0) {
    table.mended = { out: newFile('csv'), changes: newFile('csv') };
    table.cells = await mend(table, edits, table.mended);
    if (table.proposal) table.proposal = await stillAsked(table.proposal, table.mended.out, said);
  }
  return checkRows(table, said);
}

/** Finds out whether all rows are good. This is enough after an answer to a doubt, which changes no column's meaning. */
export async function checkRows(before: Table, said: Said): Promise<Table> {
  const table = { ...before };
  // An answer is sent only once its doubt has been raised, and it may raise further doubts.
  const check = async (decide = ''): Promise<Checked> => {
    table.answers = statedAnswers(table.doubts, said.doubts);
    const checked = (await callWithVault('publish check', { file: table.mended?.out ?? table.file, mapping: table.mapping, correct: true, decide, doubts: table.answers })) as Checked;
    const further = checked.doubts.filter((one) => !table.doubts.some((known) => isSameFinding(one, known)));
    table.doubts = [...table.doubts, ...further];
    return statedAnswers(further, said.doubts).length > 0 ? check(decide) : checked;
  };
  let checked = await check();
  table.held = heldIn(checked);
  table.decide = table.held && said.decide;
  if (table.decide) checked = await check(table.decide);
  const lines = [...checked.refusals, ...checked.odd, ...table.doubts.flatMap(({ examples = [] }) => examples)].map(({ line }) => String(line));
  if (!table.isFormatted && lines.some((line) => !table.cells?.rows[line])) {
    const wanted = Object.fromEntries([...lines, ...Object.keys(table.edits)].map((line) => [line, {}]));
    try {
      table.cells = await mend(table, wanted);
    } catch (e) {
      table.isFormatted = (e as DeskError).reason === 'formatted_workbook'; // Of any other fault, the check says why.
    }
  }
  return { ...table, checked };
}
