// The verdicts of several pages, codes or files, as the desk and the public page show them.
import type { ComponentChildren } from 'preact';
import { number, t } from '../words';
import { blamesPassport, documentOf, headline, paperSentence, why } from './answer';
import { whose } from './catalogue';
import type { Paper } from './codes';
import { Heading } from './heading';
import { joinVerdicts } from './join';

export const holderOf = ({ result }: Paper) => whose(result.attributes ?? result.passport?.zone ?? {});

const summaryOf = ({ valid, all }: { valid: number; all: number }) => t('list.summary', { valid: number(valid), all: number(all) });

/** One banner in the colour of the worst verdict, and a row for each paper. `children` are buttons. */
export function Papers({ papers, onOpen, children }: { papers: Paper[]; onOpen?: (at: number) => void; children: ComponentChildren }) {
  const joined = joinVerdicts(papers.map((paper, at) => ({ ...paper, at })));
  return (
    <section class={`result papers ${joined.answer}`}>
      <div class="verdict">
        <Heading of={joined.answer}>{summaryOf(joined)}</Heading>
        <p>{t(joined.answer === 'verified' ? 'list.compare' : 'list.attention')}</p>
      </div>
      <div>
        <div class="choices">{children}</div>
        <table class="answers stacked">
          <thead>
            <tr>
              <th scope="col">{t('list.result')}</th>
              <th scope="col">{t('list.whose')}</th>
              <th scope="col">{t('list.where')}</th>
              {onOpen && <td />}
            </tr>
          </thead>
          <tbody>
            {joined.worstFirst.map((paper) => (
              <tr key={paper.at} class={paper.result.answer}>
                <td>
                  <strong>{headline(paper.result)}</strong> {blamesPassport(paper.result) ? paperSentence(paper.result) : why(paper.result) || documentOf(paper.result)}
                </td>
                <td dir="auto">{holderOf(paper)}</td>
                <td dir="auto" class="hint breakable">
                  {paper.from}
                </td>
                {onOpen && (
                  <td>
                    {(paper.code || paper.result.chip) && (
                      <button type="button" class="quiet" aria-label={`${t('list.details')}: ${paper.from}`} onClick={() => onOpen(paper.at)}>
                        {t('list.details')}
                      </button>
                    )}
                  </td>
                )}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

/** Stands above the verdict of one paper, so that nobody takes it for that of all. */
export function OneOfPapers({ papers, at, onBack }: { papers: Paper[]; at: number; onBack: () => void }) {
  const joined = joinVerdicts(papers);
  return (
    <div class={joined.answer === 'not_verified' ? 'trouble link' : 'trouble later link'}>
      <p>
        <bdi class="breakable">{papers[at].from}</bdi>
        <span class="hint">{summaryOf(joined)}</span>
      </p>
      <button type="button" onClick={onBack}>
        {t('list.back')}
      </button>
    </div>
  );
}
