/**
 * What each student should get in one week's homework, by the manual's rules. It imports nothing from the product.
 * The homework has one task, whose questions each take a number and are worth one point.
 */

export interface Question {
  /** Its words, with the task's logs. */
  words: string;
  key: number;
  /** Changes when the teacher says that it is a new question. */
  meaning: string;
}

/** A row of the table. A single file has no account. */
export interface Sender {
  name: string;
  account: string;
}

interface Answer extends Sender {
  question: number;
  meaning: string;
  value: number;
}

interface Decision {
  points: number | null;
  keptFor: string | null;
}

const isSameAnswer = (one: Answer, other: Answer): boolean =>
  one.question === other.question && one.meaning === other.meaning && one.value === other.value;

export class Homework {
  /** What the students' link has. */
  shared: Question[];
  edited: Question[];
  /** The answers on the table, oldest first. */
  answers: Answer[] = [];

  readonly #decisions: (Answer & Decision)[] = [];
  readonly #accepted: Answer[] = [];
  /** The accounts that the teacher has marked, or had on the table while she marked their name. */
  readonly #known: Sender[] = [];

  constructor(questions: Question[]) {
    this.shared = questions;
    this.edited = questions;
  }

  /** Returns how many questions the editor must ask about. */
  edit(questions: Omit<Question, 'meaning'>[], stillCount: boolean): number {
    const isInDoubt = questions.map(
      ({ words, key }, nth) => words !== this.shared[nth]!.words && key !== this.shared[nth]!.key,
    );
    this.edited = questions.map((question, nth) => {
      const { meaning } = this.shared[nth]!;
      return {
        ...question,
        meaning: isInDoubt[nth] && !stillCount ? `${meaning}, then ${question.words}` : meaning,
      };
    });
    return isInDoubt.filter(Boolean).length;
  }

  answersOf({ name, account }: Sender, question: number): Answer[] {
    return this.answers.filter(
      (one) => one.name === name && one.account === account && one.question === question,
    );
  }

  override(sender: Sender, question: number, points: number | null): void {
    for (const answer of this.answersOf(sender, question)) this.#decide(answer, { points });
  }

  keep(sender: Sender, question: number): void {
    const { meaning } = this.edited[question]!;
    for (const answer of this.answersOf(sender, question)) {
      if (answer.meaning !== meaning) this.#decide(answer, { keptFor: meaning });
    }
  }

  acceptLatest(sender: Sender, question: number): void {
    this.#accepted.push(this.answersOf(sender, question).at(-1)!);
  }

  #decide(answer: Answer, change: Partial<Decision>): void {
    this.#decisions.push({ ...answer, ...this.#decisionOn(answer), ...change });

    const sameName = this.answers.filter(({ name, account }) => name === answer.name && account !== '');
    const hasNamesake = new Set(sameName.map(({ account }) => account)).size > 1;
    this.#known.push(answer, ...(hasNamesake ? sameName : []));
  }

  #decisionOn(answer: Answer): Decision {
    const uploaders = [...this.answers, ...this.#known].filter(
      ({ name, account }) => name === answer.name && account !== '',
    );
    const hasNamesake = new Set(uploaders.map(({ account }) => account)).size > 1;
    const latest = this.#decisions.findLast(
      (one) =>
        one.name === answer.name &&
        isSameAnswer(one, answer) &&
        (!hasNamesake || one.account === answer.account),
    );

    const { meaning } = this.edited[answer.question]!;
    return { points: latest?.points ?? null, keptFor: latest?.keptFor === meaning ? meaning : null };
  }

  #pointsFor(answer: Answer): number | null {
    const { key, meaning } = this.edited[answer.question]!;
    const { points, keptFor } = this.#decisionOn(answer);
    if (points !== null) return points;
    if (answer.meaning !== meaning && keptFor === null) return null;

    return Number(answer.value === key || this.#accepted.some((one) => isSameAnswer(one, answer)));
  }

  /** Null for a blank. */
  totalOf(sender: Sender): number | null {
    let total = 0;
    for (const [question, { meaning }] of this.edited.entries()) {
      const all = this.answersOf(sender, question);
      const current = all.filter((answer) => answer.meaning === meaning);
      const points = (current.length > 0 ? current : all).map((answer) => this.#pointsFor(answer));
      if (points.length === 0 || !points.every((one) => one !== null)) return null;

      // Only an export shows which upload is the latest.
      total += sender.account === '' ? Math.min(...points) : points.at(-1)!;
    }
    return total;
  }
}
