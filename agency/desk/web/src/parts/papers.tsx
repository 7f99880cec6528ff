// The verdicts of several pages, codes or files, as the desk and the public page show them.
import type { ComponentChildren } from 'preact';
import type { Json } from '../desk';
import { number, t, word } from '../words';
import { blamesPassport, documentOf, headline, numberedDocumentOf, paperSentence, why } from './answer';
import { whose } from './catalogue';
import type { Paper } from './codes';
import { Heading } from './heading';
import { joinVerdicts } from './join';

export const holderOf = ({ result }: Paper) => whose(result.passport?.zone ?? result.attributes ?? result.seal?.document ?? {});

/** A party counts checks, because a paper and its passport share one. */
const summaryOf = ({ valid, all }: { valid: number; all: number }, isParty?: boolean) =>
  t(isParty ? 'party.summary' : 'list.summary', { valid: number(valid), all: number(all) });

const passportBeside = ({ seal, holder }: Json) => (seal ?? holder)?.passport;
const zoneName = (zone?: Json): string => (zone ? `${word('passport.kind', zone.kind)} ${zone.document_number}` : '');
const paperName = (result: Json) => zoneName(result.passport?.zone) || numberedDocumentOf(result);

/** Names the passport that a visa is for, if the program has paired none with it. */
const missingPassport = ({ seal }: Json) =>
  seal?.terms && !seal.passport ? t('party.visa_is_for', { number: `${seal.terms.passport_state}\u00a0${seal.terms.passport_number}` }) : '';

/** Names the passport that a visa still needs, and those that the program has paired with no paper. */
function PassportNumbers({ visa, papers }: { visa: Paper; papers: Paper[] }) {
  const missing = missingPassport(visa.result);
  if (!missing || visa.result.answer === 'not_verified') return null;
  const zones = papers.map(({ result }) => result.passport?.zone).filter((zone) => zone && zone.kind !== 'visa');
  const read = new Set(zones.map((zone) => t('party.passport_read', { number: `${zone.issuing_state}\u00a0${zone.document_number}` })));
  return <>{[missing, ...read].map((sentence) => <p key={sentence}>{sentence}</p>)}</>;
}

function DocumentsOfRow({ result }: { result: Json }) {
  const lines = [paperName(result), zoneName(passportBeside(result)), missingPassport(result)].filter(Boolean);
  return <>{lines.map((line) => <div key={line} class="hint"><bdi>{line}</bdi></div>)}</>;
}

/** Names the document that the verdict is about, and says what is wrong with it. */
export function AtFault({ paper, label }: { paper: Paper; label?: string }) {
  const { result, from } = paper;
  const passport = blamesPassport(result) && passportBeside(result);
  const [document, holder] = passport ? [zoneName(passport), whose(passport)] : [paperName(result) || from, holderOf(paper)];
  return (
    <>
      <p class="document breakable">
        {label && `${label}: `}
        <bdi>{document}</bdi>
        {document && holder && <span class="dot"> · </span>}
        <bdi>{holder}</bdi>
      </p>
      <p>
        {headline(result)}
        {why(result) && ` · ${why(result)}`}
      </p>
    </>
  );
}

interface TableProps {
  papers: Paper[];
  caption?: string;
  onOpen?: (at: number) => void;
  /** Each row names its documents, because a scan has no file name, and a visa shares its row with its passport. */
  namesDocuments?: boolean;
  /** No row calls anything valid. */
  withholdsGreen?: boolean;
}

export function PaperTable({ papers, caption, onOpen, namesDocuments, withholdsGreen }: TableProps) {
  const { worstFirst } = joinVerdicts(papers.map((paper, at) => ({ ...paper, at })));
  const isWithheld = ({ result }: Paper) => withholdsGreen && result.answer === 'verified';
  const remarkOn = (result: Json) => (blamesPassport(result) && !withholdsGreen ? paperSentence(result) : why(result) || (!namesDocuments && documentOf(result)));
  return (
    <table class="answers stacked">
      {caption && <caption>{caption}</caption>}
      <thead>
        <tr>
          <th scope="col">{t('list.result')}</th>
          <th scope="col">{t('list.whose')}</th>
          <th scope="col">{t('list.where')}</th>
          {onOpen && <td />}
        </tr>
      </thead>
      <tbody>
        {worstFirst.map((paper) => (
          <tr key={paper.at} class={isWithheld(paper) ? 'withheld' : paper.result.answer}>
            <td>
              <strong>{isWithheld(paper) ? t('party.withheld') : headline(paper.result)}</strong> {remarkOn(paper.result)}
            </td>
            <td dir="auto">
              {holderOf(paper)}
              {namesDocuments && <DocumentsOfRow result={paper.result} />}
            </td>
            <td dir="auto" class="hint breakable">
              {paper.from}
            </td>
            {onOpen && (
              <td>
                {(paper.code || paper.result.chip) && (
                  <button type="button" class="quiet" aria-label={`${t('list.details')}: ${paper.from || paperName(paper.result)}`} onClick={() => onOpen(paper.at)}>
                    {t('list.details')}
                  </button>
                )}
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface Props {
  papers: Paper[];
  onOpen?: (at: number) => void;
  /** They are the papers of one traveller or family, so the banner names the document at fault. */
  isParty?: boolean;
  /** These are the buttons. */
  children: ComponentChildren;
}

/** One banner in the colour of the worst verdict, and a row for each paper. */
export function Papers({ papers, onOpen, isParty, children }: Props) {
  const joined = joinVerdicts(papers);
  const isGreen = joined.answer === 'verified';
  const [worst] = joined.worstFirst;
  return (
    <section class={`result papers ${joined.answer}`}>
      <div class="verdict">
        <Heading of={joined.answer}>{summaryOf(joined, isParty)}</Heading>
        {isParty && !isGreen ? (
          <>
            <AtFault paper={worst} />
            <PassportNumbers visa={worst} papers={papers} />
          </>
        ) : (
          <p>{t(isParty ? 'party.compare' : isGreen ? 'list.compare' : 'list.attention')}</p>
        )}
      </div>
      <div>
        <div class="choices">{children}</div>
        <PaperTable papers={papers} onOpen={onOpen} namesDocuments={isParty} />
      </div>
    </section>
  );
}

/** Stands above the verdict of one paper, so that nobody takes it for that of all. */
export function OneOfPapers({ papers, at, onBack, isParty }: { papers: Paper[]; at: number; onBack: () => void; isParty?: boolean }) {
  const joined = joinVerdicts(papers);
  return (
    <div class={joined.answer === 'not_verified' ? 'trouble link' : 'trouble later link'}>
      <p>
        <bdi class="breakable">{papers[at].from}</bdi>
        <span class="hint">{summaryOf(joined, isParty)}</span>
      </p>
      <button type="button" onClick={onBack}>
        {t('list.back')}
      </button>
    </div>
  );
}
