/** The logs of a puzzle as a picture, with the same logs as a table for screen readers. */
import type { ComponentChildren } from 'preact';
import { addStyles } from '../../add-styles';
import { cellBox } from './log-rows';
import { Shapes } from '../../stage/draw/svg';
import css from './common.css?inline';
import { captionOf } from '../../share/puzzle-words';
import { cellWords, drawPuzzle, statusOf, type PuzzleLook } from './picture';
import type { PuzzleMark } from '../logs/types';

addStyles(css);

type PuzzleDrawing = ReturnType<typeof drawPuzzle>;

/** Positions an element over a cell, in percent, since the picture shrinks to fit. */
export function placeOver({ grid, width, height }: PuzzleDrawing, { replica, index }: PuzzleMark) {
  const box = cellBox(grid, replica, index);
  // The gaps belong to the cells, which makes them easier to tap.
  const [gapX, gapY] = [grid.pitch.x - box.width, grid.pitch.y - box.height];
  return {
    left: `${((box.x - gapX / 2) / width) * 100}%`,
    top: `${((box.y - gapY / 2) / height) * 100}%`,
    width: `${(grid.pitch.x / width) * 100}%`,
    height: `${(grid.pitch.y / height) * 100}%`,
  };
}

export const indexesOf = ({ grid }: PuzzleDrawing): number[] =>
  Array.from({ length: grid.columns }, (_, column) => column + 1);

/** How much larger than its own size a picture may get. */
const MAX_SCALE = 1.4;

/** At this scale, a game's smallest text is 11 px. */
const MIN_SCALE = 0.85;

/** The picture alone. `children` lie on top of it. */
export function LogsPicture({ drawing, children }: { drawing: PuzzleDrawing; children: ComponentChildren }) {
  return (
    <div
      class="puzzle-picture"
      style={{
        '--widest': `${drawing.width * MAX_SCALE}px`,
        '--narrowest': `${drawing.width * MIN_SCALE}px`,
        '--ratio': String(drawing.width / drawing.height),
      }}
    >
      <svg viewBox={`0 0 ${drawing.width} ${drawing.height}`} aria-hidden="true">
        <Shapes shapes={drawing.shapes} />
      </svg>
      {children}
    </div>
  );
}

interface LogsFigureProps extends PuzzleLook {
  /** A shortcut for the mouse. The form beside the figure must offer the same. */
  onPick?: ((cell: PuzzleMark) => void) | undefined;
}

export function LogsFigure({ onPick, ...look }: LogsFigureProps) {
  const { puzzle, game } = look;
  const drawing = drawPuzzle(look);
  const indexes = indexesOf(drawing);
  const cells = puzzle.replicas.flatMap((_, replica) => indexes.map((index) => ({ replica, index })));
  const caption = captionOf(puzzle);
  return (
    // A game's logs can scroll, also with the keyboard.
    <figure class="puzzle-figure" tabIndex={game ? 0 : undefined} aria-label={game ? 'The game' : undefined}>
      <LogsPicture drawing={drawing}>
        {onPick &&
          cells.map((cell, at) => (
            <span
              key={at}
              class="puzzle-cell"
              style={placeOver(drawing, cell)}
              onClick={() => onPick(cell)}
            />
          ))}
      </LogsPicture>
      <div class="unseen">
        <table aria-label="Logs">
          <tbody>
            <tr>
              <th scope="col">Replica</th>
              {indexes.map((index) => (
                <th key={index} scope="col">
                  Index {index}
                </th>
              ))}
            </tr>
            {puzzle.replicas.map(({ name }, replica) => (
              <tr key={replica}>
                <th scope="row">
                  {name} {statusOf(puzzle, replica)} {game && `commitIndex ${game.commit_index[replica]}`}
                </th>
                {indexes.map((index) => (
                  <td key={index}>{cellWords(look, { replica, index })}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {caption && <figcaption>{caption}</figcaption>}
    </figure>
  );
}
