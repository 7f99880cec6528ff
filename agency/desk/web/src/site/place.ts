// Where the visitor is, so that the browser's Back button goes one step back. The history, which browsers write to disk, gets
// only numbers: papers stay in memory.
import { useState } from 'preact/hooks';
import type { Paper } from '../parts/codes';
import type { Code } from '../parts/show_part';

export const CHECK = '#check';
export const HOLDER = '#mine';

/** A start screen has none of them. */
export interface Place {
  /** What is being checked, or what the holder chooses a certificate from. */
  papers?: Paper[];
  /** The holder's open certificate, and the code that was made of it. */
  held?: string;
  code?: Code;
}

const places = new Map<number, Place>();
let last = Date.now(); // above the numbers from before a reload
let redraw = () => {};

/** `how`: "replaceState" takes the place of the present step. */
export function go(place: Place, hash = location.hash, how: 'pushState' | 'replaceState' = 'pushState'): void {
  if (how === 'replaceState') places.delete(history.state);
  places.set(++last, place);
  history[how](last, '', location.pathname + location.search + hash);
  redraw();
}

// The Forward button must not show a paper to the next user of the device.
addEventListener('popstate', () => {
  for (const step of places.keys()) if (step > (history.state ?? 0)) places.delete(step);
  redraw();
});

/** For one component. */
export function usePlace(): Place {
  const [, setDrawn] = useState(0);
  redraw = () => setDrawn((before) => before + 1);
  return places.get(history.state) ?? {};
}
