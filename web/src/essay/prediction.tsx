/** The card at a figure's decisive moment: the two compared things, a question, and after a guess, the reason. */
import { termFill, type Ink, type Shape } from '../stage/draw/shapes';
import { Shapes } from '../stage/draw/svg';
import { FIGURE_THEME } from '../stage/figure/view';
import { cornerOf, stubShapes, textIn } from '../stage/scene/tile';
import { choicesToShow } from '../state/learner/essay';
import { comparedAt, signBetween, type Compared } from './picture/compared';
import type { Player } from './player';
import { WORDS } from './words';

const Html = ({ html }: { html: string }) => <span dangerouslySetInnerHTML={{ __html: html }} />;

interface Props {
  player: Player;
  isOnSlide: boolean;
  onGuess: () => void;
}

export function PredictionCard({ player, isOnSlide, onGuess }: Props) {
  const { id, given, ask, choices, why } = player.text.prediction!;
  const { film, pause } = player.take.value!;
  const [first, second] = player.figure.pause!.compares;
  const [left, right] = [comparedAt(first, film, pause!), comparedAt(second, film, pause!)];
  const guess = player.guess.value === null ? undefined : choices[player.guess.value];
  const shown = id && !isOnSlide ? choicesToShow(id, choices) : choices;

  const choose = (nth: number): void => {
    player.predict(nth);
    onGuess();
  };

  return (
    <div class="prediction" role="group" aria-label={WORDS.figure.predict}>
      {!isOnSlide && (
        <small class="prediction-counts">{id ? WORDS.course.counts : WORDS.course.optional}</small>
      )}
      <div class="compared">
        <Side compared={left} ink="k-vote" />
        <b class="compared-sign">{guess ? signBetween(left, right) : '?'}</b>
        <Side compared={right} ink="ink" />
      </div>
      {guess ? (
        <p class="prediction-reason">
          <strong class={guess.isRight ? 'fixed' : 'broken'}>
            {guess.isRight ? WORDS.right : WORDS.wrong}{' '}
          </strong>
          <Html html={why} />
        </p>
      ) : (
        <div class="prediction-question">
          <p>
            <Html html={given} /> <strong dangerouslySetInnerHTML={{ __html: ask }} />
          </p>
          <div class="prediction-choices">
            {shown.map((choice) => (
              <button
                key={choice.html}
                onClick={() => choose(choices.indexOf(choice))}
                dangerouslySetInnerHTML={{ __html: choice.html }}
              />
            ))}
          </div>
        </div>
      )}
    </div>
  );
}

const BOX = { x: 1, y: 1, width: 74, height: 52 };

/** Its edge has the same ink as the ring around the entry in the picture. */
function Side({ compared: { title, text, stub, term }, ink }: { compared: Compared; ink: Ink }) {
  const edge = { kind: 'rect', ...BOX, radius: cornerOf(BOX) } as const;
  const face: Shape[] = stub
    ? stubShapes(stub, BOX, WORDS.scene)
    : [
        { ...edge, fill: term ? termFill(term) : 'raised' },
        textIn(BOX, text, [13, 20], term ? 'term-ink' : 'ink', true),
      ];

  return (
    <div class="compared-side">
      {title} <span class="compared-text">{text}</span>
      <svg viewBox="0 0 76 54" aria-hidden="true">
        <Shapes shapes={[...face, { ...edge, stroke: ink, line: 2 }]} theme={FIGURE_THEME} />
      </svg>
    </div>
  );
}
