import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { regionEditor } from '../../state/places/settings-sheet';

interface RowProps {
  name: string;
  summary: string;
  /** Whether the editor was opened for this row, which then unfolds and takes the focus. */
  isTarget: boolean;
  children: ComponentChildren;
}

/** A region or a link, which unfolds to show its controls. */
export function Row({ name, summary, isTarget, children }: RowProps) {
  const root = useRef<HTMLDetailsElement>(null);

  useEffect(() => {
    if (!isTarget) return;

    const row = root.current!;
    row.open = true;
    // The sheet takes the focus when it opens, a moment after this.
    queueMicrotask(() => {
      row.querySelector('summary')?.focus();
      row.scrollIntoView({ block: 'nearest' });
    });
  }, [regionEditor.value]);

  return (
    <details ref={root} class="layout-row">
      <summary>
        <b>{name}</b> <span class="quiet-text">{summary}</span>
      </summary>
      <div role="group" aria-label={name}>
        {children}
      </div>
    </details>
  );
}
