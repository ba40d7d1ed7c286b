/** "Break it yourself": the learner plays the network until a level is won, data is lost, or the cluster is stuck. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { WhatIfGame, WhatIfMove } from '../../engine/pkg/raft_playground';
import { filled } from '../../ui/filled';
import { replay, useModel } from '../model';
import { obstacleText, StepCaption } from './captions';
import { HintCaption, useHints } from './hints';
import { momentAt } from './moment';
import { actorOf, Moves } from './moves';
import { Player } from './player';
import { Picture } from './picture';
import type { Level } from './result';
import { useStallCheck, Waits } from './stall';
import { useWords } from './words';

interface Props {
  game: WhatIfGame;
  onMoves(moves: WhatIfMove[]): void;
  /** How many of the moves prepare the position. They cannot be undone. */
  setup?: number;
  /** A free game has none. */
  level?: Level;
  /** Called when the player's own move reaches the level's goal. */
  onWon?: () => void;
  /** Whether to offer Hint, Show me and "Is it stuck?", which would each give away an assigned task. */
  hasHelp: boolean;
  head: ComponentChildren;
  goal: string;
}

export function Game({ game, onMoves, setup = 0, level, onWon, hasHelp, head, goal }: Props) {
  const words = useWords();
  const root = useRef<HTMLDivElement>(null);
  const { input: played, output: run, error } = useModel(replay, { ...game, level: level?.id });
  const hints = useHints(game, level?.id);
  const stallCheck = useStallCheck(game);
  const stall = stallCheck.result?.stall;
  const [selected, setSelected] = useState<number>();
  const [shownFrom, setShownFrom] = useState<number>();
  /** Where the focus should go once the player's last action is on the screen. */
  const focusWanted = useRef<'moves' | 'if-lost' | null>(null);

  useLayoutEffect(() => {
    const isLost = !root.current!.contains(document.activeElement);
    if (focusWanted.current === 'moves' || (focusWanted.current === 'if-lost' && isLost)) {
      const target = root.current!.querySelector<HTMLElement>('.whatif-moves button, [role="switch"]');
      (target ?? root.current!).focus({ preventScroll: true });
    }
    // On a phone, the moves and their captions may be below the screen's edge.
    if (focusWanted.current === 'moves') reveal('.whatif-moves');
    else if (focusWanted.current) reveal('.whatif-result, .whatif-caption > :last-child');
    focusWanted.current = null;
  }, [run, selected]);

  useLayoutEffect(() => {
    if (hints.hint || stallCheck.result) reveal('.whatif-callout');
  }, [hints.hint, stallCheck.result]);

  useLayoutEffect(() => {
    if (run?.win && shownFrom === undefined) onWon?.();
  }, [run]);

  const reveal = (selector: string): void => {
    root.current!.querySelector(selector)?.scrollIntoView({ block: 'nearest' });
  };

  const select = (replica: number): void => {
    focusWanted.current = 'moves';
    setSelected(replica);
  };
  const setMoves = (moves: WhatIfMove[], playFrom?: number): void => {
    focusWanted.current = 'if-lost';
    setShownFrom(playFrom);
    stallCheck.dismiss();
    onMoves(moves);
  };
  const without = (count: number) => game.moves.slice(0, Math.max(setup, game.moves.length - count));
  const undo = (): void => {
    // The moves that show a stall are not the player's, and go together.
    if (stall) stallCheck.dismiss();
    else setMoves(without(1));
  };
  const giveHint = async (): Promise<void> => {
    const hint = await hints.find();
    if (hint?.undo === 0 && hint.moves[0]) setSelected(actorOf(hint.moves[0]));
  };
  const showMe = async (): Promise<void> => {
    const hint = await hints.find();
    if (!hint || (hint.moves.length === 0 && !hint.stalls)) return;

    const remaining = without(hint.undo);
    const moves = [...remaining, ...hint.moves];
    setMoves(moves, remaining.length + Math.min(1, hint.moves.length));
    if (hint.stalls) await stallCheck.check({ ...game, moves });
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
    const number = Number(event.key);
    if (event.key.toLowerCase() === (hasModifier ? 'z' : 'u')) undo();
    else if (!hasModifier && number >= 1 && number <= game.replicas) select(number - 1);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  const moment = run && momentAt(run, run.steps.length, setup);
  const hasMoved = game.moves.length > setup || stall !== undefined;
  // A loss that the level did not ask for is a dead end, where Undo and hints go on.
  const isOver = (level ? run?.win : run?.loss) !== undefined;
  const canHelp = run !== undefined && !isOver && !stall;
  return (
    <div class="whatif-figure" ref={root} tabIndex={-1} onKeyDown={onKeyDown}>
      <div class="whatif-figure-head">
        {head}
        <div class="whatif-tools">
          <Tool label={words.game.undo} isEnabled={hasMoved} run={undo} />
          <Tool label={words.game.startOver} isEnabled={hasMoved} run={() => setMoves(without(Infinity))} />
          {hasHelp && <Tool label={words.game.hint} isEnabled={canHelp} run={giveHint} />}
          {hasHelp && <Tool label={words.game.showMe} isEnabled={canHelp} run={showMe} />}
          {hasHelp && !level && (
            <Tool label="Is it stuck?" isEnabled={canHelp} run={() => stallCheck.check(game)} />
          )}
        </div>
        <p class="whatif-goal">{goal}</p>
      </div>
      {!run && <p class="whatif-wait">{error ?? words.loading}</p>}
      <div aria-live="polite">
        {stall && (
          <p class="whatif-callout" data-tone="accent">
            <strong>Yes, it gets stuck.</strong> {stallCheck.result?.text}
          </p>
        )}
      </div>
      {stall && (
        <Player
          game={stall.game}
          run={stall.run}
          playFrom={shownFrom}
          stuck={<Waits waits={stall.waits} />}
        />
      )}
      {run && isOver && (
        <Player
          key={JSON.stringify(played)}
          game={played}
          run={run}
          setup={setup}
          playFrom={shownFrom}
          level={level}
        />
      )}
      {moment && !isOver && !stall && (
        <>
          <Picture
            run={run}
            position={moment.position}
            setup={setup}
            hasLogs={level?.hasLogs}
            selection={{ replica: selected, select }}
          />
          {!run.loss && (
            <Moves
              key={selected}
              state={moment.state}
              options={run.options}
              selected={selected}
              hinted={hints.hint?.undo === 0 ? hints.hint.moves[0] : undefined}
              // The options belong to the game on the screen, which may be a move behind.
              play={(move) => setMoves([...played.moves, move])}
            />
          )}
          <div class="whatif-caption" aria-live="polite">
            <HintCaption hints={hints} undo={(count) => setMoves(without(count))} />
            {run.deadEnd && (
              <p class="whatif-callout" data-tone="bad">
                <strong>{words.game.deadEnd}</strong> {obstacleText(run.deadEnd, words)}{' '}
                <button type="button" onClick={undo}>
                  {words.game.undoLast}
                </button>
              </p>
            )}
            {stallCheck.result && (
              <p class="whatif-callout" data-tone="plain">
                {stallCheck.result.text}
              </p>
            )}
            {!moment.step && <p>{words.game.start}</p>}
            <StepCaption
              moment={moment}
              label={filled(words.game.move, { number: moment.position - setup })}
            />
          </div>
        </>
      )}
    </div>
  );
}

/** It keeps the focus when it becomes unavailable, which a disabled button would not. */
function Tool({ label, isEnabled, run }: { label: string; isEnabled: boolean; run: () => unknown }) {
  return (
    <button type="button" aria-disabled={!isEnabled} onClick={isEnabled ? run : undefined}>
      {label}
    </button>
  );
}
