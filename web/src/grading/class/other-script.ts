/**
 * Notices when a roster could list its class a second time, in another script. We cannot compare those names with what
 * the students typed. They may be the students' own, while the names that fit are their reviewers'.
 */
import { indexBy } from './index-by';
import { MIN_SHARE } from './rival-columns';
import { canBeName, textIn, withoutNotes, type Cells } from './roster-cells';

/** A period ends a word or follows an initial, unlike in the login "ann.lee". */
const WORDS_ONLY = /^(?:[\p{L}\p{M} ,'’·・-]|\.(?= |$)|(?<=\p{Lu})\.(?! |$))+$/u;

/** Only its beginning has a capital, as in "Leader election". */
const TOPIC = /^\p{Lu}.* \p{Ll}\S*$/u;

/** A class may mix many scripts. These are the ones in which a list spells the same names a second time. */
function scriptOf(text: string): 'latin' | 'kana' | 'other' {
  if (/\p{Script=Latin}/u.test(text)) return 'latin';

  const hasKana = /[\p{Script=Katakana}\p{Script=Hiragana}]/u.test(text);
  return hasKana && !/\p{Script=Han}/u.test(text) ? 'kana' : 'other';
}

/** Needs a space, since "Ann-Lee" may be a login. Only scripts without capitals, such as Chinese, need none. */
const isWholeName = (text: string): boolean => text.includes(' ') || /^\p{Lo}/u.test(text);

/** The columns with such names, or none. `known` are the columns that we know to hold something else. */
export function columnsInOtherScript(
  body: readonly Cells[],
  chosen: readonly number[],
  known: readonly number[],
): number[] {
  const nameIn = (row: Cells, columns: readonly number[]): string => withoutNotes(textIn(row, columns));
  const students = body.filter((row) => canBeName(nameIn(row, chosen)));

  const isInOtherScript = (row: Cells, column: number): boolean => {
    const text = nameIn(row, [column]);
    if (!canBeName(text) || !WORDS_ONLY.test(text) || TOPIC.test(text)) return false;
    return scriptOf(text) !== scriptOf(nameIn(row, chosen));
  };
  const rowsByColumn = indexBy(students, (row) =>
    [...row.keys()].filter((column) => isInOtherScript(row, column)),
  );

  const columns: number[] = [];
  for (const [column, rows] of rowsByColumn) {
    if (chosen.includes(column) || known.includes(column) || rows.length < students.length / 2) continue;

    // A faculty or a status is the same in many rows.
    const texts = new Set(rows.map((row) => nameIn(row, [column])));
    if (texts.size > Math.max(1, MIN_SHARE * students.length)) columns.push(column);
  }
  columns.sort((one, other) => one - other);

  const names = new Set(students.map((row) => nameIn(row, columns)).filter(isWholeName));
  return names.size > students.length / 2 ? columns : [];
}
