import { useEffect, useState } from 'preact/hooks';
import { type About, isAway } from '../desk';
import { agencyName } from '../parts/agencies';
import { Heading } from '../parts/heading';
import { CERTIFICATE, type Permission, permissionsOf, type Said } from '../parts/lookup_rules';
import { OfficeAnswer } from '../parts/office_answer';
import { NOTHING, PersonFields, saidBy, type Typed } from '../parts/person_fields';
import { Trouble } from '../parts/trouble';
import { purposeName, USUAL, Whom, type Wish, wishOf } from '../parts/whom';
import { day, t } from '../words';

const ASK_AGAIN_MS = 3_000;

/** In words for the mistakes that are made most. */
function inWords(error: Error): Error {
  const attribute = /^(the names|\w+): /.exec(error.message)?.[1] ?? '';
  if (attribute.includes('name')) return new Error(t('lookup.wrong_name'));
  return attribute === 'birth_date' ? new Error(t('lookup.wrong_date')) : error;
}

/** Loads who permits this agency to search for people. During an outage, it keeps trying. */
function usePermissions(agency: string): { all?: Permission[]; failure?: Error } {
  const [known, setKnown] = useState<{ all?: Permission[]; failure?: Error }>({});
  const load = () =>
    void permissionsOf(agency).then(
      (found) => setKnown({ all: found.filter(({ by }) => by !== CERTIFICATE) }),
      (failure) => setKnown({ failure }),
    );
  useEffect(load, []);
  useEffect(() => {
    if (!known.failure || !isAway(known.failure)) return;
    const timer = setTimeout(load, ASK_AGAIN_MS);
    return () => clearTimeout(timer);
  }, [known]);
  return known;
}

interface AnswersProps {
  said: Said;
  wish: Wish;
  onNext: () => void;
  onChange: (error?: Error) => void;
}
function Answers({ said, wish, onNext, onChange }: AnswersProps) {
  const { permitted, offices } = wish;
  return (
    <>
      <section>
        <Heading dir="auto">{[said.given_name, said.family_name].filter(Boolean).join(' ')}</Heading>
        <p>{t('records.born', { day: day(said.birth_date) })}</p>
        <div class="choices">
          <button type="button" onClick={onNext}>
            {t('check.next')}
          </button>
          <button type="button" class="quiet" onClick={() => onChange()}>
            {t('lookup.change')}
          </button>
        </div>
      </section>
      {offices.map((id) => (
        <OfficeAnswer key={id} said={said} permitted={permitted.filter((p) => p.issuer === id)} onWrong={(error) => onChange(inWords(error))} />
      ))}
    </>
  );
}

export function Lookup({ about }: { about: About }) {
  const { all, failure } = usePermissions(about.agency);
  const [typed, setTyped] = useState<Typed>(NOTHING);
  const [chosen, setChosen] = useState(USUAL);
  const [open, setOpen] = useState(false);
  const [said, setSaid] = useState<Said>();
  const [error, setError] = useState<Error>();

  const wish = wishOf(all ?? [], typed.birth_country, chosen);
  const search = (event: Event) => {
    event.preventDefault();
    const nobody = wish.offices.length === 0;
    setError(nobody ? new Error(t('lookup.choose')) : undefined);
    if (nobody) setOpen(true);
    else setSaid(saidBy(typed));
  };
  const next = () => {
    setTyped(NOTHING);
    setChosen({ ...chosen, offices: {} });
    setSaid(undefined);
  };
  const change = (wrong?: Error) => {
    setError(wrong);
    setSaid(undefined);
  };
  if (said) return <Answers said={said} wish={wish} onNext={next} onChange={change} />;

  const { offices, purpose } = wish;
  return (
    <section>
      <h1>{t('lookup.title')}</h1>
      <p>{t(all?.length === 0 ? 'lookup.nobody_permits' : 'lookup.how')}</p>
      {all && all.length > 0 && (
        <form onSubmit={search}>
          <PersonFields typed={typed} onType={(part) => setTyped((before) => ({ ...before, ...part }))} />
          <details open={open} onToggle={(e) => setOpen(e.currentTarget.open)}>
            <summary>{offices.length > 0 ? t('lookup.asks', { offices: offices.map(agencyName).join(t('register.comma')), purpose: purposeName(purpose) }) : t('lookup.whom')}</summary>
            <Whom all={all} wish={wish} onChoose={setChosen} />
          </details>
          {error && <Trouble error={error} />}
          <button disabled={typed.country !== '' && typed.birth_country === ''}>{t('lookup.search')}</button>
        </form>
      )}
      {failure && <Trouble error={failure} />}
    </section>
  );
}
