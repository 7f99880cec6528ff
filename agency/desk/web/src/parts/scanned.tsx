import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { number, t } from '../words';
import { isAddress } from '../reader/symbols';
import { isAltCode, type Line, readLines, usCharacter } from './scan_keys';
import { isFraming } from './zone_lines';

const PAUSE_MS = 500; // no scanner waits so long between two keys, or between the two codes of a sheet
const SHORTEST_SCAN = 12;

interface Props {
  onCode: (code: string) => void;
  /** A zone has begun, so the last answer is about somebody else. */
  onLine: () => void;
  /** When this turns false, the page has gone on to something else, and the lines of an unfinished zone are forgotten. */
  awaitsLine?: boolean;
  busy?: boolean;
  /** Until the first key. A phone would open its keyboard for the field. */
  hidden?: boolean;
}

/** A text field that a hand scanner types into. It listens also without the focus, unless another field has it. */
export function Scanned({ onCode, onLine, awaitsLine, busy, hidden }: Props) {
  const field = useRef<HTMLInputElement>(null);
  // A scanner types faster than the page is drawn.
  const scan = useRef({ keys: '', held: [] as Line[], keyAt: -Infinity, endedAt: -Infinity, follows: false }).current;
  const [lines, setLines] = useState(0);

  const endLine = (event: Event) => {
    event.preventDefault();
    const line = { typed: field.current!.value, byKeys: scan.keys };
    field.current!.value = scan.keys = '';
    if (!(line.typed + line.byKeys).trim()) return;
    if (line.byKeys) scan.endedAt = event.timeStamp;
    if (isFraming(line.typed) || isFraming(line.byKeys)) return;
    const { paper, held } = readLines([...scan.held, line]);
    scan.held = held;
    setLines(held.length);
    if (paper === undefined) onLine();
    else if (!(line.byKeys && scan.follows && isAddress(paper))) onCode(paper);
  };

  const onKey = useRef<(event: KeyboardEvent) => void>(undefined);
  onKey.current = (event) => {
    const { code, ctrlKey, timeStamp } = event;
    const hasFocus = document.activeElement === field.current;
    if ((event.altKey && !isAltCode(event)) || event.metaKey || (!hasFocus && document.activeElement?.matches('input:not([type=file]), select, textarea'))) return;
    const goesOn = scan.keys !== '' && timeStamp - scan.keyAt < PAUSE_MS;
    const follows = timeStamp - scan.endedAt < PAUSE_MS;
    // ETX, EOT, tab, LF and CR may come as Ctrl with a letter, and STX as Ctrl-B. The browser would take them for its shortcuts.
    if (ctrlKey ? /^Key[CDIJM]$/.test(code) : /Enter$|^Tab$/.test(code)) {
      if ((goesOn && scan.keys.length >= SHORTEST_SCAN) || (hasFocus && code.endsWith('Enter'))) endLine(event);
      else if (follows) event.preventDefault();
    }
    if (ctrlKey && code === 'KeyB') event.preventDefault();
    const character = ctrlKey ? '' : usCharacter(event);
    if (!character || (character === ' ' && !goesOn)) return; // a space presses buttons
    if (!goesOn) Object.assign(scan, { keys: '', follows });
    scan.keys += character;
    scan.keyAt = timeStamp;
    field.current!.form!.hidden = false;
    if (!hasFocus) field.current!.focus();
  };
  // After pasting or deleting, the keys no longer say what is in the field.
  const onInput = ({ inputType }: InputEvent) => /^insertText$|Composition/.test(inputType) || (scan.keys = '');

  useLayoutEffect(() => {
    if (awaitsLine) return;
    scan.held = [];
    setLines(0);
  }, [awaitsLine]);
  useEffect(() => field.current!.focus(), []);
  // The clean-up of useEffect waits for the next paint, and keys would arrive when the field is gone.
  useLayoutEffect(() => {
    const listen = (event: KeyboardEvent) => onKey.current!(event);
    addEventListener('keydown', listen);
    return () => removeEventListener('keydown', listen);
  }, []);
  return (
    <form class="scanned" hidden={hidden} onSubmit={endLine}>
      <label for="code">{t('check.scan')}</label>
      <div class="row">
        <input id="code" ref={field} autocomplete="off" spellcheck={false} dir="ltr" onInput={onInput} />
        <button disabled={busy}>{t('check.check')}</button>
      </div>
      {lines > 0 && <p role="status">{t('passport.next_line', { line: number(lines) })}</p>}
    </form>
  );
}
