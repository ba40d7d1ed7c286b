/** Logs as the teacher drew them. No run is involved, so nothing says what is committed. */
import { useEffect, useState } from 'preact/hooks';
import type { Refusable } from '../../engine/core/core';
import { LogsFigure } from '../../puzzles/figure/logs-figure';
import { readLogs, refusalText } from '../../puzzles/logs/solver';
import type { Puzzle } from '../../puzzles/logs/types';

export function DrawnLogs({ logs }: { logs: string }) {
  const [read, setRead] = useState<Refusable<Puzzle> | null>(null);
  // The worker answers in order, so the last answer is for the latest text.
  useEffect(() => void readLogs(logs).then(setRead), [logs]);
  if (read === null) return null;

  return (
    <div class="task-logs">
      {'answer' in read ? (
        <LogsFigure puzzle={read.answer} />
      ) : (
        <>
          <pre>{logs}</pre>
          <p class="quiet-text">These logs cannot be drawn: {refusalText(read.refused)}.</p>
        </>
      )}
    </div>
  );
}
