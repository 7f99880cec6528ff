// What the desk shows of a party while it has no verdict on all that was read. Nothing here is green, or says "valid".
import type { ComponentChildren } from 'preact';
import { t } from '../words';
import type { Party } from './check_codes';
import { Heading } from './heading';
import { AtFault, PaperTable } from './papers';
import { answerOf } from './party';

interface Props {
  heading: string;
  says: string;
  party?: Party;
  newcomers?: Party;
  /** These are the buttons. */
  children: ComponentChildren;
}

export function PartyQuestion({ heading, says, party, newcomers, children }: Props) {
  const lists = [{ title: t('party.newcomers'), of: newcomers }, { title: t('party.so_far'), of: party }].flatMap(({ title, of }) => (of ? [{ title, of }] : []));
  const refused = lists.filter(({ of }) => answerOf(of) === 'not_verified');
  return (
    <section class={`result papers party-question ${refused.length > 0 ? 'not_verified' : 'not_checked'}`} aria-live="assertive">
      <div class="verdict">
        <Heading of={newcomers}>{heading}</Heading>
        <p>{says}</p>
        {refused.map(({ title, of }) => (
          <AtFault key={title} label={title} paper={of.checks[0]} />
        ))}
      </div>
      <div>
        <div class="choices">{children}</div>
        {lists.map(({ title, of }) => (
          <PaperTable key={title} papers={of.checks} caption={title} namesDocuments withholdsGreen />
        ))}
      </div>
    </section>
  );
}
