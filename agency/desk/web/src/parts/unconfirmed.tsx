import { useEffect, useState } from 'preact/hooks';
import { t } from '../words';
import { host } from './host';
import { isWholeName, type Values } from './whole_name';

/** One of `not_confirmed` in the program's answer. */
export interface UnconfirmedLine {
  section: string;
  line: string;
  confirmed: 'nothing' | 'part' | 'latin';
  attributes: string[];
}

type Labels = Record<string, string>;
let known: Labels | undefined;

function Lines({ title, lines, labels }: { title: string; lines: UnconfirmedLine[]; labels: Labels }) {
  if (lines.length === 0) return null;
  const label = (key: string) => labels[key] ?? key.replace(/_/g, ' ');
  const named = ({ line, confirmed }: UnconfirmedLine) => (confirmed === 'part' ? t('check.in_part', { line: label(line) }) : label(line));
  return (
    <>
      <h2>{title}</h2>
      <ul>
        {[...new Set(lines.map(({ section }) => section))].map((heading) => (
          <li key={heading}>
            <b>{label(heading)}:</b> {lines.filter(({ section }) => section === heading).map(named).join('\u00a0· ')}
          </li>
        ))}
      </ul>
    </>
  );
}

/** Says "Name" for a whole name, and for a family name and given names of which the same holds: the paper may have either form. */
function withNames(lines: UnconfirmedLine[], attributes: Values): UnconfirmedLine[] {
  const isOneName = ({ section }: UnconfirmedLine) => {
    const [family, given] = ['family_name', 'given_name'].map((label) => lines.find((one) => one.section === section && one.line === label));
    return family && (family.confirmed === given?.confirmed || isWholeName(family.attributes[0], attributes, true));
  };
  return lines
    .filter((one) => !(one.line === 'given_name' && isOneName(one)))
    .map((one) => (one.line === 'family_name' && isOneName(one) ? { ...one, line: 'name' } : one));
}

/** What the verdict above it does not say. The paper's other lines are folded, and have the words of the printed certificate. */
export function Unconfirmed({ lines, attributes = {} }: { lines: UnconfirmedLine[]; attributes?: Values }) {
  const [labels, setLabels] = useState(known);
  useEffect(() => {
    if (!known) host.labels().then((got) => setLabels((known = got)), () => {}); // the keys are English words
  }, []);
  const named = withNames(lines, attributes);
  const showsNumber = Object.keys(attributes).some((name) => name.endsWith('_number') && attributes[name]);
  return (
    <div class="folds limits">
      {lines.length > 0 && (
        <details>
          <summary>{t('check.only_shown')}</summary>
          <Lines title={t('check.unconfirmed')} lines={named.filter(({ confirmed }) => confirmed !== 'latin')} labels={labels ?? {}} />
          <Lines title={t('check.only_latin')} lines={named.filter(({ confirmed }) => confirmed === 'latin')} labels={labels ?? {}} />
        </details>
      )}
      <p class="hint">
        {lines.length === 0 && t('check.only_shown')} {t('check.holder')} {showsNumber && t('check.separators')}
      </p>
    </div>
  );
}
