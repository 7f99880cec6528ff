// Checks the lines of a certificate that has no code. The issuer does not learn what was typed.
import { useEffect, useState } from 'preact/hooks';
import { type About, type DeskError } from '../desk';
import { agencyName } from '../parts/agencies';
import { useAttempt } from '../parts/attempt';
import { labelOf, labelOfWholeName } from '../parts/catalogue';
import type { Choice } from '../parts/choices';
import { ChoiceEntry, DateEntry, ErrorSummary, type Mistake, TextEntry } from '../parts/form';
import { Heading } from '../parts/heading';
import { CERTIFICATE, type Permission, permissionsOf } from '../parts/lookup_rules';
import { Office } from '../parts/office';
import { type Answer, ask, Reservations, tomorrow } from '../parts/office_answer';
import { InEnglish, Trouble } from '../parts/trouble';
import { purposeName } from '../parts/whom';
import { isWholeName } from '../parts/whole_name';
import { counted, type Key, t, word } from '../words';

type Lines = Record<string, string>;

const partiesOf = (type: string) => (type === 'marriage' ? ['party_1_', 'party_2_'] : ['']);
const linesOf = (type: string) => ['registration_number', ...partiesOf(type).flatMap((party) => [party + 'family_name', party + 'given_name']), `${type}_date`];

/** "2567-1-" is "2567-01-XX". */
const dateOf = (typed: string) => typed.split('-').map((part) => (part ? part.padStart(2, '0') : 'XX')).join('-');

function mistakesIn(type: string, lines: Lines): Mistake[] {
  const lacks = (...names: string[]) => (names.some((name) => lines[name]?.trim()) ? [] : [names[0]]);
  const missing = [...lacks('registration_number'), ...partiesOf(type).flatMap((party) => lacks(party + 'family_name', party + 'given_name')), ...lacks(`${type}_date`)];
  return missing.map((id) => ({ id, label: labelOf(id), sentence: t('field.missing_value') }));
}

function Result({ answer, of, lines }: { answer: Answer; of: Permission; lines: Lines }) {
  const { found, confirmed, left, reason } = answer;
  const own = ['one', 'nobody', 'several'].includes(found) ? 'paper' : 'lookup';
  return (
    <section class={`result ${found === 'one' ? 'verified' : found === 'not_valid' ? 'not_verified' : ''}`}>
      <div class="verdict" role="status">
        <p>
          <Office id={of.issuer} name={of.name} />
        </p>
        <Heading of={answer}>{t(`${own}.${found}` as Key)}</Heading>
        <Reservations of={answer} />
        <p>{t(`${own}.${found}_next` as Key, { time: tomorrow() })}</p>
      </div>
      {reason && <InEnglish text={reason} />}
      <p class="whose">{t(confirmed ? 'paper.confirmed' : 'paper.typed')}</p>
      <dl>
        {(confirmed ?? linesOf(of.type)).map((name) => (
          <div key={name}>
            <dt>{isWholeName(name, lines) ? labelOfWholeName(name) : labelOf(name)}</dt>
            <dd dir="auto" class="breakable">
              {lines[name] || '—'}
            </dd>
          </div>
        ))}
      </dl>
      {confirmed && <p>{t('paper.number_means')}</p>}
      {left !== undefined && found !== 'used_up' && <p class="hint">{counted('lookup.left', left)}</p>}
    </section>
  );
}

export function Paper({ about }: { about: About }) {
  const [all, setAll] = useState<Permission[]>();
  const [chosen, setChosen] = useState<Partial<Permission>>({});
  const [typed, setTyped] = useState<Lines>({});
  const [mistakes, setMistakes] = useState<Mistake[]>([]);
  const [answer, setAnswer] = useState<Answer>();
  const { busy, error, attempt } = useAttempt();
  useEffect(() => void attempt(async () => setAll((await permissionsOf(about.agency)).filter(({ by }) => by === CERTIFICATE))), []);

  // Each choice offers what those before it leave.
  let left = all ?? [];
  const choice = (id: 'issuer' | 'type' | 'purpose', label: string, name: (code: string) => string) => {
    const codes = [...new Set(left.map((one) => one[id]))];
    const value = codes.find((code) => code === chosen[id]) ?? codes[0];
    left = left.filter((one) => one[id] === value);
    return { id, label, value, choices: codes.map((code): Choice => [code, name(code)]), onValue: (code: string) => setChosen({ ...chosen, [id]: code }) };
  };
  const choices = [choice('issuer', t('paper.issuer'), agencyName), choice('type', t('register.type'), (type) => word('type', type)), choice('purpose', t('lookup.purpose'), purposeName)];
  const of: Permission | undefined = left[0];
  const names = of ? linesOf(of.type) : [];
  const lines = Object.fromEntries(names.map((name) => [name, name.endsWith('_date') && typed[name] ? dateOf(typed[name]) : (typed[name] ?? '').trim()]));

  const check = (event: Event) => {
    event.preventDefault();
    const missing = mistakesIn(of.type, lines);
    setMistakes(missing);
    if (missing.length > 0) return;
    void attempt(() =>
      ask(lines, of, [CERTIFICATE]).then(setAnswer, (wrong: DeskError) => {
        const id = names.find((name) => name === /^(\w+): /.exec(wrong.message)?.[1]);
        if (!id) throw wrong;
        setMistakes([{ id, label: labelOf(id), sentence: t('field.wrong') }]);
      }),
    );
  };
  if (answer && of) {
    return (
      <>
        <Result answer={answer} of={of} lines={lines} />
        <div class="choices">
          <button type="button" onClick={() => (setTyped({}), setAnswer(undefined))}>
            {t('check.next')}
          </button>
          <button type="button" class="quiet" onClick={() => setAnswer(undefined)}>
            {t('lookup.change')}
          </button>
        </div>
      </>
    );
  }
  const line = (id: string) => ({
    id,
    label: labelOf(id),
    value: typed[id] ?? '',
    error: mistakes.find((one) => one.id === id)?.sentence,
    onValue: (value: string) => setTyped((before) => ({ ...before, [id]: value })),
  });
  return (
    <section aria-busy={busy}>
      <h1>{t('paper.title')}</h1>
      <p>{t(all?.length === 0 ? 'paper.nobody_permits' : 'paper.how')}</p>
      {of && (
        <form noValidate onSubmit={check}>
          <ErrorSummary mistakes={mistakes} />
          {choices.map((one) => (
            <ChoiceEntry key={one.id} {...one} />
          ))}
          {names.map((name) => (name.endsWith('_date') ? <DateEntry key={name} {...line(name)} hint={t('paper.date_hint')} /> : <TextEntry key={name} {...line(name)} />))}
          <button disabled={busy}>{t('paper.check')}</button>
        </form>
      )}
      {error && <Trouble error={error} />}
    </section>
  );
}
