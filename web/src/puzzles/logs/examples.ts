/** Logs to start from. The figures are those of the extended Raft paper. */
import type { Topic } from '../../share/puzzle-link';

export interface Example {
  title: string;
  topic: Topic;
  lines: string[];
}

const FIGURE_7_FOLLOWERS = [
  'a: 1 1 1 4 4 5 5 6 6',
  'b: 1 1 1 4',
  'c: 1 1 1 4 4 5 5 6 6 6 6',
  'd: 1 1 1 4 4 5 5 6 6 6 7 7',
  'e: 1 1 1 4 4 4 4',
  'f: 1 1 1 2 2 2 3 3 3 3 3',
];

export const FIGURE_7: Example = {
  title: 'Figure 7',
  topic: 'possible',
  lines: ['L: 1 1 1 4 4 5 5 6 6 6 (leader of term 8)', ...FIGURE_7_FOLLOWERS],
};

export const PAPER_EXAMPLES: Example[] = [
  FIGURE_7,
  {
    title: 'Figure 7, with the leader down',
    topic: 'winners',
    lines: ['L: 1 1 1 4 4 5 5 6 6 6 (down)', ...FIGURE_7_FOLLOWERS],
  },
  {
    title: 'Figure 8 (c)',
    topic: 'safe',
    lines: ['S1: 1 2 4 (leader of term 4)', 'S2: 1 2', 'S3: 1 2', 'S4: 1', 'S5: 1 3'],
  },
  {
    title: 'Figure 8 (e)',
    topic: 'safe',
    lines: ['S1: 1 2 4 (leader of term 4)', 'S2: 1 2 4', 'S3: 1 2 4', 'S4: 1', 'S5: 1 3'],
  },
];

/** What a first visit shows. */
export const FIRST_EXAMPLE: Example = {
  title: 'The longest log cannot win',
  topic: 'possible',
  lines: ['S1: 1 1 1 1 1 1', 'S2: 1 1 2 2', 'S3: 1 1 2 3', 'S4: 1 1 2', 'S5: 1 1'],
};

export const OTHER_EXAMPLES: Example[] = [
  FIRST_EXAMPLE,
  { title: 'Log Matching fails', topic: 'possible', lines: ['S1: 1 1 3 3', 'S2: 1 2 3', 'S3: 1 1'] },
  {
    title: 'A leader that nobody elected',
    topic: 'possible',
    lines: ['S1: 1 1 2', 'S2: 1 1 3', 'S3: 1 1 4'],
  },
  {
    title: 'On a majority, but not safe',
    topic: 'safe',
    lines: ['S1: 1 1 5', 'S2: 1 4', 'S3: 1 4', 'S4: 2', 'S5: -'],
  },
  {
    title: 'A follower to repair',
    topic: 'play',
    lines: ['S1: 1 1 3 3 4 (leader of term 4)', 'S2: 1 1 2 2', 'S3: 1 1 3'],
  },
];
