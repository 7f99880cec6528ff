// The review step of a form has its own entry in the browser's history, so that Back returns to the fields.
import { useLayoutEffect, useRef } from 'preact/hooks';

const hasEntry = () => !!history.state?.isReview;

/**
 * Adds the entry while `isShown`, and calls `onBack` when the clerk goes back from it. Returns a function that removes the
 * entry. Call that before leaving the step in any other way, so that Back does not return to a finished form.
 */
export function useReviewStep(isShown: boolean, onBack: () => void): () => Promise<void> {
  const onRemoved = useRef<() => void>(undefined);
  useLayoutEffect(() => void (isShown && !hasEntry() && history.pushState({ isReview: true }, '')), [isShown]);
  // The clean-up of useEffect waits for the next paint, and `onBack` must not be called for a form that is gone.
  useLayoutEffect(() => {
    const follow = () => {
      (onRemoved.current ?? onBack)();
      onRemoved.current = undefined;
    };
    addEventListener('popstate', follow);
    return () => removeEventListener('popstate', follow);
  }, []);
  return async () => {
    if (!hasEntry()) return;
    await new Promise<void>((resolve) => {
      onRemoved.current = resolve;
      history.back();
    });
  };
}
