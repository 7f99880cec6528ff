// Work that only the page has, and that is lost when the page is loaded anew.
import { t } from '../words';

const tests = new Set<() => boolean>();

/** `has` says whether there is such work now. Returns what ends the watch. */
export function watchUnsaved(has: () => boolean): () => void {
  tests.add(has);
  return () => void tests.delete(has);
}

/** Asks the person, if there is any. */
export const mayDiscard = () => ![...tests].some((has) => has()) || confirm(t('language.discards'));
