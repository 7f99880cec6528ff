import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

/** Details that are made only when somebody opens them. */
export function Folded({ summary, content }: { summary: ComponentChildren; content: () => ComponentChildren }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{summary}</summary>
      {isOpen && content()}
    </details>
  );
}
