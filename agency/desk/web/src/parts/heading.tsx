import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

interface Props {
  children: ComponentChildren;
  of?: unknown; // what it is about: another one is a new heading
  dir?: 'auto';
}
/** The heading of what has just appeared. It takes the focus, so that people who do not see the page hear it. */
export function Heading({ children, of, dir }: Props) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), [of]);
  return (
    <h1 tabIndex={-1} ref={heading} dir={dir}>
      {children}
    </h1>
  );
}
