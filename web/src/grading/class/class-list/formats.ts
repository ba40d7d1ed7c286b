/** How the learning platforms' gradebooks differ. */
import type { PlatformName } from '../submissions/platforms';
import { headingOf, isMaximumRow, isPointsRow, numberInCell } from './cells';

export interface Table {
  head: readonly string[];
  body: readonly string[][];
}

export interface GradebookFormat {
  label: string;
  /** The column with the students' IDs, or -1 if the table is not in this format. */
  idColumn(table: Table): number;
  takesGrades(column: number, table: Table): boolean;
  /** What a heading contains besides the assignment's title. */
  decoration: RegExp;
  /** The most points that a column takes; NaN if the table does not say. */
  maximum(column: number, table: Table): number;
  /** Null if the importer ignores columns that it did not write. */
  newColumn: { suffix?: string; advice?(maximum: number): string } | null;
  /** Why the importer may not read the numbers in this column as points. */
  warningFor?(heading: string): string | undefined;
  /** Why the table, or the chosen column, cannot take points at all. */
  refusal?(table: Table, column: number | null): string | undefined;
  /** Whether some versions of the importer skip a grade of 0. */
  skipsZero?: true;
  /** The delimiters that the importer reads; undefined keeps the file's own. */
  delimiters?: readonly string[];
  needsQuotes?: true;
  /** Whether the importer needs this column, besides the student's ID and the grade. */
  importNeeds?(column: number, table: Table): boolean;
  /** A column that must end every row. */
  lastColumn?: { heading: string; cell: string };
}

/** "Week 5 (out of 100)", "Week 5 /100" and "Week 5 (20 points)". A slash between two numbers may be a date. */
const MAXIMUM_IN_HEADING = [
  /\b(?:out\s+of|max(?:imum)?\.?:?)\s*(\d+(?:[.,]\d+)?)/i,
  /(?:[^\d\s]|\s)\/(\d+(?:[.,]\d+)?)[\s)\]]*$/,
  /[([]\s*(\d+(?:[.,]\d+)?)\s*(?:points?|pts?\.?|marks?|Punkte|分)\s*[)\]]/i,
];

const PERCENTAGE_COLUMN = /\(Percentage\)\s*$/;

/** Headings that only Moodle's export of its full gradebook has. */
const MOODLE_GRADEBOOK = /^(Assignment: |Course total \(|Last downloaded from this course)/;

function maximumInHeading(heading: string): number {
  if (PERCENTAGE_COLUMN.test(heading)) return 100;
  return numberInCell(MAXIMUM_IN_HEADING.map((pattern) => pattern.exec(heading)?.[1]).find(Boolean));
}

/** Any other table, or a list of names. */
const PLAIN_LIST: GradebookFormat = {
  label: 'Class list',
  idColumn: () => -1,
  takesGrades: () => true,
  // Canvas adds the assignment's ID. Moodle's full gradebook writes "Assignment: Title (Real)".
  decoration: /^Assignment: |\((\d+|Real)\)\s*$/g,
  maximum(column, { head, body }) {
    const inRow = numberInCell(body.find(isMaximumRow)?.[column]);
    return Number.isNaN(inRow) ? maximumInHeading(head[column]!) : inRow;
  },
  // Moodle's importer reads every number as points (grade/import/csv/classes/load_data.php).
  refusal({ head }, column) {
    const isPercentage = column !== null && PERCENTAGE_COLUMN.test(head[column]!);
    if (!isPercentage || !head.some((heading) => MOODLE_GRADEBOOK.test(heading))) return undefined;
    return 'This column has percentages, but Moodle imports every number as points. Export the gradebook again with the grade display type “Real”.';
  },
  newColumn: {},
};

const CANVAS_COLUMN = /\(\d+\)\s*$/;
/** `Week 5 [Total Pts: 100 Score] |4711` */
const BLACKBOARD_COLUMN = /(\[[^[\]]*\]\s*)?\|\d+\s*$/;
/** `Week 5 Points Grade <Numeric MaxPoints:100 Weight:10>` */
const BRIGHTSPACE_COLUMN = /\sPoints\s+Grade\s*(<Numeric.*>\s*)?$/i;

const FORMATS: Partial<Record<PlatformName, GradebookFormat>> = {
  // See "Importing grades" in D2L's Brightspace Community.
  Brightspace: {
    label: 'Brightspace gradebook',
    idColumn: brightspaceIdColumn,
    takesGrades: (column, { head }) => BRIGHTSPACE_COLUMN.test(head[column]!),
    decoration: BRIGHTSPACE_COLUMN,
    maximum: (column, { head }) => numberInCell(/Max\s*Points:\s*([\d.,]+)/i.exec(head[column]!)?.[1]),
    newColumn: {
      suffix: ' Points Grade',
      advice: (maximum) =>
        `When you import, let Brightspace create a numeric grade item with a maximum of ${maximum}. It caps grades at the maximum.`,
    },
    importNeeds: (column, { head }) => /^(orgdefinedid|username)$/.test(headingOf(head[column]!)),
    delimiters: [','],
    lastColumn: { heading: 'End-of-Line Indicator', cell: '#' },
  },

  // See "Uploading or Downloading Grade Center Items for Working Offline" in Blackboard's help.
  Blackboard: {
    label: 'Blackboard gradebook',
    idColumn: blackboardIdColumn,
    // A calculated column is worth "up to" some points.
    takesGrades: (column, { head }) =>
      !/^(lastaccess|availability|childcourseid)$|totalptsupto/.test(headingOf(head[column]!)),
    decoration: BLACKBOARD_COLUMN,
    maximum: (column, { head }) => numberInCell(/\[[^[\]]*:\s*([\d.,]+)[^[]*$/.exec(head[column]!)?.[1]),
    newColumn: {
      advice: (maximum) =>
        `Blackboard adds a new column as text, worth 0 points. After you upload, change it to a score out of ${maximum}.`,
    },
    warningFor(heading) {
      const display = /\d (Percentage|Letter|Text|Complete\/Incomplete)\]/i.exec(heading)?.[1];
      return (
        display &&
        `Blackboard shows this column as “${display}”, but these grades are points. Change it to “Score”, and export again.`
      );
    },
    importNeeds: (column, { head }) => /^(lastname|firstname|studentid)$/.test(headingOf(head[column]!)),
    delimiters: [','],
    needsQuotes: true,
  },

  // See lib/gradebook_importer.rb in Canvas's source.
  Canvas: {
    ...PLAIN_LIST,
    label: 'Canvas gradebook',
    idColumn: canvasIdColumn,
    takesGrades(column, { head }) {
      const isComputed = /(Current|Final|Override) (Score|Points|Grade)/.test(head[column]!);
      return CANVAS_COLUMN.test(head[column]!) || (column > columnOf('section', head) && !isComputed);
    },
    importNeeds: (column, { head }) => column <= columnOf('section', head),
    delimiters: [',', ';'],
  },

  Moodle: {
    ...PLAIN_LIST,
    label: 'Moodle grading worksheet',
    idColumn: moodleIdColumn,
    takesGrades(column, table) {
      const named = columnOf('grade', table.head);
      const grade = named >= 0 ? named : moodleMaximumColumn(table) - 1;
      return grade < 0 || column === grade;
    },
    maximum: (_, table) => numberInCell(table.body[0]?.[moodleMaximumColumn(table)]),
    refusal(table) {
      if (!isScale(table.body[0]?.[moodleMaximumColumn(table)] ?? '')) return undefined;
      return 'This assignment is graded with a scale in Moodle, which would skip points or read them as steps of the scale. Set its grade type to “Point”, and download the worksheet again.';
    },
    skipsZero: true,
    newColumn: null,
    importNeeds(column, table) {
      // Moodle needs the date of the grade. In another language, we cannot tell which column has it.
      const modified = columnOf('lastmodifiedgrade', table.head);
      return modified < 0 || column === modified || column === moodleMaximumColumn(table);
    },
    delimiters: [',', ';'],
  },
};

export const formatOf = (platform: PlatformName | null): GradebookFormat =>
  (platform && FORMATS[platform]) ?? PLAIN_LIST;

const columnOf = (heading: string, head: Table['head']): number =>
  head.findIndex((cell) => headingOf(cell) === heading);

function brightspaceIdColumn({ head }: Table): number {
  const hasMark =
    columnOf('endoflineindicator', head) >= 0 || head.some((cell) => BRIGHTSPACE_COLUMN.test(cell));
  if (!hasMark) return -1;

  const username = columnOf('username', head);
  return username >= 0 ? username : columnOf('orgdefinedid', head);
}

function blackboardIdColumn({ head }: Table): number {
  const username = columnOf('username', head);
  const firstGrade = head.findIndex((cell) => BLACKBOARD_COLUMN.test(cell));

  // Blackboard translates its headings, but the username follows the two names.
  if (username < 0) return firstGrade > 2 ? 2 : -1;

  const hasUserColumns = columnOf('lastaccess', head) >= 0 && columnOf('availability', head) >= 0;
  return firstGrade >= 0 || hasUserColumns ? username : -1;
}

function canvasIdColumn({ head, body }: Table): number {
  const headings = head.map(headingOf);
  const id = headings.indexOf('id');
  const hasMark =
    headings.includes('sisloginid') ||
    body.slice(0, 3).some(isPointsRow) ||
    (headings[id - 1] === 'student' && head.some((cell) => CANVAS_COLUMN.test(cell)));
  return hasMark && headings.includes('section') ? id : -1;
}

/** "Participant 5501", in any language. */
const PARTICIPANT = /^\s*[^\d\s]\D{2,}(\d+)\s*$/;

function moodleIdColumn(table: Table): number {
  const identifier = Math.max(columnOf('identifier', table.head), 0);
  const topCells = table.body.slice(0, 3).map((row) => row[identifier] ?? '');
  const first = topCells.find((cell) => PARTICIPANT.test(cell));
  if (first === undefined) return -1;

  const isWorksheet =
    /^\s*participant/i.test(first) || (table.head.length >= 7 && moodleMaximumColumn(table) > 1);
  return isWorksheet ? identifier : -1;
}

/** A scale has each of its steps on a line. */
const isScale = (cell: string): boolean => /\S\s*\n\s*\S/.test(cell);

/** Moodle translates its headings, but the maximum grade or the scale is the same for all. */
function moodleMaximumColumn({ head, body }: Table): number {
  const named = Math.max(columnOf('maximumgrade', head), columnOf('scale', head));
  if (named >= 0) return named;

  // A site can set the number of decimals. Then only the next column, "Yes" or "No", tells it from a list's own number.
  const isYesOrNo = (column: number): boolean =>
    column < head.length - 1 && body.every((row) => /^[\p{L}\p{M}]{1,6}$/u.test(row[column] ?? ''));
  const isMaximum = (cell: string, column: number): boolean => {
    if (!body.every((row) => row[column] === cell)) return false;
    return (
      /^\d+[.,]\d\d$/.test(cell) || ((/^\d+([.,]\d+)?$/.test(cell) || isScale(cell)) && isYesOrNo(column + 1))
    );
  };
  return body[0]?.findLastIndex(isMaximum) ?? -1;
}
