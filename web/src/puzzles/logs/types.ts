/** The core's types for log puzzles. `crate/puzzle/src` documents them. */
export type {
  GeneratedPuzzle,
  Puzzle,
  PuzzleAnswer,
  PuzzleAnswers,
  PuzzleAppend,
  PuzzleCandidate,
  PuzzleGame,
  PuzzleGrade,
  PuzzleLimits,
  PuzzleMark,
  PuzzleMove,
  PuzzleNote,
  PuzzleReplica,
  PuzzleRun,
  PuzzleSpec,
} from '../../engine/pkg/raft_playground';
