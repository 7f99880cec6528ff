import { useMemo } from 'preact/hooks';
import { t } from '../words';
import { useWords } from './attributes';
import { labelOf, shown, slotsOf } from './catalogue';

interface Props {
  type: string;
  before: Record<string, string>;
  after: Record<string, string>;
}

function Place({ type, name, code }: { type: string; name: string; code: string }) {
  const alone = useMemo(() => ({ [name]: code }), [name, code]);
  return <>{useWords(type, alone)[0]?.rows[0].value ?? code}</>;
}

export const valueOf = (type: string, name: string, value?: string) =>
  value && /_(subdivision|country)$/.test(name) ? <Place type={type} name={name} code={value} /> : shown(type, name, value);

/** What is different in the new version of a record. */
export function Differences({ type, before, after }: Props) {
  const changed = slotsOf(type).filter(({ name }) => before[name] !== after[name]);
  return (
    <div class="scroll" tabIndex={0} role="region" aria-label={t('differences')}>
      <table>
        <thead>
          <tr>
            <th scope="col">{t('differences.what')}</th>
            <th scope="col">{t('differences.before')}</th>
            <th scope="col">{t('differences.after')}</th>
          </tr>
        </thead>
        <tbody>
          {changed.map(({ name }) => (
            <tr key={name}>
              <td>{labelOf(name)}</td>
              <td dir="auto">{valueOf(type, name, before[name])}</td>
              <td dir="auto">
                <strong>{valueOf(type, name, after[name])}</strong>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
