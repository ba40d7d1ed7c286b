/** Edits the drawn logs: a grid with a cursor, keys for the terms, and the settings of the cursor's replica. */
import { signal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { room } from '../../state/browser/screen-size';
import { Switch } from '../../ui/fields';
import { colours } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { Select } from '../../ui/select';
import { draw, drawn } from './board';
import { captionOf, highestTerm } from '../../share/puzzle-words';
import { useId } from '../../ui/use-id';
import { logOf, longestLog, withNewReplica } from '../logs/edits';
import { withoutEntry, withoutReplica, withReplica, withTerm } from '../logs/edits';
import { indexesOf, LogsPicture, placeOver } from '../figure/logs-figure';
import { cellWords, drawPuzzle, statusOf, type Mark } from '../figure/picture';
import type { Puzzle, PuzzleLimits, PuzzleMark } from '../logs/types';

/** May be outside the logs, since they change. Read it through `cursorIn`. */
const cursor = signal<PuzzleMark>({ replica: 0, index: Infinity });

/** The cursor is on an entry, or on the first empty place of a log. */
function cursorIn(puzzle: Puzzle, limits: PuzzleLimits, wanted = cursor.value): PuzzleMark {
  const replica = Math.max(0, Math.min(wanted.replica, puzzle.replicas.length - 1));
  const last = Math.min(logOf(puzzle, replica).length + 1, limits.most_entries);
  return { replica, index: Math.max(1, Math.min(wanted.index, last)) };
}

/** Each edit reads the newest logs: several keys may be pressed before the page is drawn again. */
function editsWithin(limits: PuzzleLimits) {
  const now = () => {
    const puzzle = drawn.peek()!;
    const at = cursorIn(puzzle, limits);
    return { puzzle, at, term: logOf(puzzle, at.replica)[at.index - 1] };
  };
  return {
    move(rows: number, columns: number): void {
      const { puzzle, at } = now();
      cursor.value = cursorIn(puzzle, limits, { replica: at.replica + rows, index: at.index + columns });
    },
    write(term: number): void {
      const { puzzle, at } = now();
      draw(withTerm(puzzle, at, term));
      cursor.value = { ...at, index: at.index + 1 };
    },
    raise(by: number): void {
      const { puzzle, at, term } = now();
      if (term === undefined || term + by < 1 || term + by > limits.highest_term) return;
      draw(withTerm(puzzle, at, term + by));
    },
    /** Removes the entry at the cursor or, at the end of a log, the last entry. */
    erase(): void {
      const { puzzle, at, term } = now();
      draw(withoutEntry(puzzle, term === undefined ? { ...at, index: at.index - 1 } : at));
    },
    /** A click on an empty place extends the log to there, with its last term. */
    pick(cell: PuzzleMark): void {
      const { puzzle } = now();
      const { log } = puzzle.replicas[cell.replica]!;
      if (log !== null && cell.index > log.length) draw(withTerm(puzzle, cell, log.at(-1) ?? 1));
      cursor.value = cell;
    },
  };
}

interface EditorProps {
  puzzle: Puzzle;
  limits: PuzzleLimits;
}

/** On a phone, fewer columns make larger cells. */
const MIN_PHONE_COLUMNS = 8;

export function LogsGrid({ puzzle, limits, marks }: EditorProps & { marks: readonly Mark[] }) {
  const edits = editsWithin(limits);
  const at = cursorIn(puzzle, limits);
  const wanted = room.value === 'phone' ? Math.max(MIN_PHONE_COLUMNS, longestLog(puzzle) + 1) : Infinity;
  const look = { puzzle, marks, columns: Math.min(wanted, limits.most_entries) };
  const drawing = drawPuzzle(look);
  const grid = useRef<HTMLDivElement>(null);
  const keysId = useId();
  useLayoutEffect(() => {
    if (!grid.current?.contains(document.activeElement)) return;
    grid.current.querySelector<HTMLElement>('[tabindex="0"]')?.focus();
  }, [at.replica, at.index]);

  const keys: Record<string, () => void> = {
    ArrowLeft: () => edits.move(0, -1),
    ArrowRight: () => edits.move(0, 1),
    ArrowUp: () => edits.move(-1, 0),
    ArrowDown: () => edits.move(1, 0),
    Home: () => edits.move(0, -Infinity),
    End: () => edits.move(0, Infinity),
    Enter: () => edits.move(1, -Infinity),
    Backspace: () => edits.erase(),
    Delete: () => edits.erase(),
    '+': () => edits.raise(1),
    '=': () => edits.raise(1),
    '-': () => edits.raise(-1),
    // People type "1 1 2". The space must not scroll the place.
    ' ': () => undefined,
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (/^\d$/.test(event.key)) edits.write(event.key === '0' ? 10 : Number(event.key));
    else if (Object.hasOwn(keys, event.key)) keys[event.key]!();
    else return;
    event.preventDefault();
  };

  return (
    <figure class="puzzle-figure">
      <LogsPicture drawing={drawing}>
        <div ref={grid} role="grid" aria-label="Logs" aria-describedby={keysId} onKeyDown={onKeyDown}>
          {puzzle.replicas.map(({ name }, replica) => (
            <div key={replica} role="row" aria-label={name}>
              <span
                role="rowheader"
                class="puzzle-cell"

                data-current={replica === at.replica}
                style={{
                  ...placeOver(drawing, { replica, index: 1 }),
                  left: '-4px',
                  width: placeOver(drawing, { replica, index: 1 }).left,
                }}
                onClick={() => (cursor.value = { replica, index: Infinity })}
              >
                <span class="unseen">
                  {name} {statusOf(puzzle, replica)}
                </span>
              </span>
              {indexesOf(drawing).map((index) => {
                const isAt = replica === at.replica && index === at.index;
                return (
                  <span
                    key={index}
                    role="gridcell"
                    class="puzzle-cell"
                    aria-label={`${name}, index ${index}: ${cellWords(look, { replica, index })}`}
                    aria-selected={isAt}
                    tabIndex={isAt ? 0 : -1}
                    style={placeOver(drawing, { replica, index })}
                    onClick={() => edits.pick({ replica, index })}
                  />
                );
              })}
            </div>
          ))}
        </div>
      </LogsPicture>
      <p id={keysId} hidden>
        Move with the arrow keys. Type a digit to set the term; 0 means 10. Plus and minus change the term.
        Backspace removes an entry.
      </p>
      <figcaption>{captionOf(puzzle) || 'Click a cell, then pick or type its term.'}</figcaption>
    </figure>
  );
}

export function EditorControls({ puzzle, limits }: EditorProps) {
  const edits = editsWithin(limits);
  const { replica } = cursorIn(puzzle, limits);
  const { name, log, down } = puzzle.replicas[replica]!;
  const terms = offeredTerms(puzzle, limits);
  const leader = puzzle.leader?.replica === replica ? puzzle.leader : null;
  const lead = (term: number | null) => draw({ ...puzzle, leader: term === null ? null : { replica, term } });
  const isFull = puzzle.replicas.length >= limits.most_replicas;
  const isSmallest = puzzle.replicas.length <= limits.least_replicas;
  const add = (): void => {
    if (isFull) return;
    draw(withNewReplica(puzzle));
    cursor.value = { replica: puzzle.replicas.length, index: 1 };
  };
  return (
    <div class="puzzle-controls">
      <div class="puzzle-keys" role="group" aria-label="Term of the selected entry">
        {terms.map((term) => (
          <button key={term} style={colours(term)} title={`Term ${term}`} onClick={() => edits.write(term)}>
            t{term}
          </button>
        ))}
        <button class="erase" title="Remove the entry (Backspace)" onClick={() => edits.erase()}>
          Erase
        </button>
      </div>
      <div class="puzzle-row" role="group" aria-label={`Replica ${name}`}>
        <b class="puzzle-name">{name}</b>
        <button aria-pressed={down} onClick={() => draw(withReplica(puzzle, replica, { down: !down }))}>
          Down
        </button>
        <button
          aria-pressed={log === null}
          onClick={() => draw(withReplica(puzzle, replica, { log: log === null ? [] : null }))}
        >
          Unknown log
        </button>
        <button
          aria-pressed={leader !== null}
          onClick={() => lead(leader ? null : likelyTerm(puzzle, replica, limits))}
        >
          <Icon name="leader" size={14} />
          Leader
        </button>
        {leader && (
          <Select
            bare
            label="The leader's term"
            value={String(leader.term)}
            options={terms.map((term) => [String(term), `term ${term}`])}
            set={(term) => lead(Number(term))}
          />
        )}
        <span class="gap" />
        <button
          class="quiet"
          aria-label={`Remove ${name}`}
          aria-disabled={isSmallest}
          title={isSmallest ? `A puzzle has at least ${limits.least_replicas} replicas` : undefined}
          onClick={() => isSmallest || draw(withoutReplica(puzzle, replica))}
        >
          Remove
        </button>
        <button
          class="quiet"
          aria-disabled={isFull}
          title={isFull ? `A puzzle has at most ${limits.most_replicas} replicas` : undefined}
          onClick={add}
        >
          Add replica
        </button>
      </div>
      <Switch on={puzzle.no_later_term === true} set={(no_later_term) => draw({ ...puzzle, no_later_term })}>
        No later term exists
      </Switch>
    </div>
  );
}

const TERM_KEYS = 12;

/** The first terms. If the drawing has higher ones: its own terms, and those around the highest. */
function offeredTerms(puzzle: Puzzle, limits: PuzzleLimits): number[] {
  const highest = highestTerm(puzzle);
  const terms = new Set(puzzle.replicas.flatMap(({ log }) => log ?? []));
  if (puzzle.leader) terms.add(puzzle.leader.term);
  const last = highest <= TERM_KEYS ? TERM_KEYS : Math.min(highest + 2, limits.highest_term);
  for (let term = last; terms.size < TERM_KEYS; term--) terms.add(term);
  return [...terms].sort((one, other) => one - other);
}

/** The newest term if the replica has an entry of it, and otherwise the next term. The user can change it. */
function likelyTerm(puzzle: Puzzle, replica: number, limits: PuzzleLimits): number {
  const newest = highestTerm({ ...puzzle, leader: null });
  return logOf(puzzle, replica).at(-1) === newest ? newest : Math.min(newest + 1, limits.highest_term);
}
