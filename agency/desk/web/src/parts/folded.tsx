import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

/** Details that are made only when somebody opens them. */
export function Folded({ summary, content, startsOpen = false }: { summary: ComponentChildren; content: () => ComponentChildren; startsOpen?: boolean }) {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{summary}</summary>
      {isOpen && content()}
    </details>
  );
}
