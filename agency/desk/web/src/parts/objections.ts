// Says in the page's language why a record waits for a clerk.
import { t, word } from '../words';
import { labelOf } from './catalogue';
import { whyOfField } from './form';
import { causeNames } from './why';

const SAID_AS: Record<string, string> = {
  repeats_row: 'repeats_ended',
  revoked: 'repeats_ended',
  birth_was_fraud: 'rests_on_fraud',
  revived: 'uncertain_number',
  recovery: 'uncertain_number',
  lifted: 'uncertain_number',
};
const OF_TABLES = ['other_twin', 'dissolution_removed', 'not_foreseen', 'new_reading', 'doubtful_value', 'visa_may_have_ended'];

export const sentenceOf = (reason: string) => word(OF_TABLES.includes(reason) ? 'why' : 'case', SAID_AS[reason] ?? reason);

/** Translates a text such as "repeats_ended (attestation 12: fraud); repeats_row". A page that shows the record needs no number. */
export function objectionsIn(text: string, withNumbers = true): string {
  const translate = (objection: string) => {
    const [, attribute, doubt] = /^doubtful_value \((\w+): (\w+)\)/.exec(objection) ?? [];
    if (doubt) return `${labelOf(attribute)}: ${whyOfField(doubt)}`;
    const [, number, grounds] = /\(attestation (\d+)(?:: ([\w, ]+))?\)/.exec(objection) ?? [];
    const evidence = [withNumbers && number && `${t('attestation')}: ${number}`, grounds && `${t('log.ground')}: ${causeNames(grounds.split(', '))}`].filter(Boolean);
    return sentenceOf(objection.split(' ')[0]) + (evidence.length > 0 ? ` (${evidence.join(' · ')})` : '');
  };
  return text.split('; ').map(translate).join(' ');
}
