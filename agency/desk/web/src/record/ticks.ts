// The doubts about a form's values. A clerk accepts each by a tick, and the request names it as "ATTRIBUTE:REASON" or "REASON".
import type { RecordProblem } from '../operations';
import type { Values } from './draft';

type Doubt = Pick<RecordProblem, 'attribute' | 'reason'>;

export const nameOfDoubt = ({ attribute, reason }: Doubt) => (attribute ? `${attribute}:${reason}` : reason);

export function doubtNamed(name: string): Doubt {
  const [reason, attribute = ''] = name.split(':').reverse();
  return { attribute, reason };
}

/** Returns the doubts that outlast this change. One about the whole record, or about a value that follows from others, outlasts none. */
export const outlasting = (names: string[], values: Values, change: Values) =>
  names.filter((name) => {
    const { attribute } = doubtNamed(name);
    return !!values[attribute] && !(attribute in change);
  });
