// Work that only the page has, and that is lost when the page is loaded anew.
import { type Key, t } from '../words';

const tests = new Set<() => boolean>();

/** `has` says whether there is such work now. Returns what ends the watch. */
export function watchUnsaved(has: () => boolean): () => void {
  tests.add(has);
  return () => void tests.delete(has);
}

const hasUnsaved = () => [...tests].some((has) => has());
let isGivenUp = false;

/** Asks the person, if there is any. The browser then does not ask again. */
export const mayDiscard = (question: Key) => (isGivenUp = !hasUnsaved() || confirm(t(question)));

/** The page is about to be loaded anew, whatever is lost. */
export const giveUpUnsaved = () => void (isGivenUp = true);

addEventListener('beforeunload', (event) => {
  if (hasUnsaved() && !isGivenUp) event.preventDefault();
});
