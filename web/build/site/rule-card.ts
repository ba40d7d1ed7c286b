/** Reads the lines of "The rules of Raft". `plugin.ts` gives the page only the result. */
import { CHAPTERS, type ChapterId } from '../../src/state/learner/essay.ts';
import { readSource } from '../essay/text.ts';

export interface RuleLine {
  name: string;
  chapter: ChapterId;
  /** The variable or the field that it describes. Empty for a rule. */
  field: string;
  /** The paper's names are between backticks. */
  sentence: string;
  /** A section of the paper, or empty. */
  paper: string;
  /** Whether it continues the rule above it. */
  isNested: boolean;
}

export interface RuleBox {
  title: string;
  groups: { title: string; lines: RuleLine[] }[];
}

const LINE = /^( *)- (?:`(\S+)`: )?(.+?)(?: (§[\d.]+))? \{(\S+) (\S+)\}$/;

function lineOf(text: string): RuleLine {
  const [, indent, field = '', sentence = '', paper = '', name = '', chapterId] = LINE.exec(text) ?? [];
  const chapter = CHAPTERS.find(({ id }) => id === chapterId);
  if (!chapter) throw new Error(`card.md: this line must end in {name chapter}: ${text}`);

  return { name, chapter: chapter.id, field, sentence, paper, isNested: indent !== '' };
}

function boxOf(markdown: string): RuleBox {
  const [heading = '', ...parts] = markdown.split(/^### /m);
  const groups = parts.map((part) => {
    const [title = '', ...lines] = part.trim().split(/[\r\n]+/);
    return { title, lines: lines.map(lineOf) };
  });
  return { title: heading.trim(), groups };
}

export const RULE_COLUMNS: RuleBox[][] = readSource('lessons/rules/card.md')
  .split(/^---$/m)
  .map((column) => column.split(/^## /m).slice(1).map(boxOf));
