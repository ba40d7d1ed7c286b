/**
 * What each student should get in one week's homework, by the manual's rules. It imports nothing from the product.
 * The homework has one task, whose questions each take a number and are worth one point.
 */

export interface Question {
  /** Its words, with the task's logs. */
  words: string;
  key: number;
}

interface Version extends Question {
  isShared?: boolean;
  /** Release 1.5 kept no earlier versions. */
  isLost?: boolean;
}

/** The model goes by the person's number. A single file has no account. */
export interface Sender {
  person: number;
  name: string;
  account: string;
}

interface Answer extends Sender {
  question: number;
  /** The position of the version that the student saw. */
  meaning: number;
  value: number;
}

interface Decision {
  points: number | null;
  keptFor: number | null;
  /** Whether the key rejected the answer when the teacher decided. */
  wasWrong: boolean;
}

const isSameAnswer = (one: Answer, other: Answer): boolean =>
  one.question === other.question && one.meaning === other.meaning && one.value === other.value;

export class Homework {
  /** For each question, oldest first. */
  readonly versions: Version[][];
  /** The gradebook's column, if the teacher has chosen one for this homework. */
  column: string | null = null;
  /** Whether she has set her other options for it. */
  hasChosen = false;
  /** The columns in which she has ever saved its grades. */
  readonly savedColumns = new Set<string>();
  /** The answers on the table, oldest first. */
  answers: Answer[] = [];

  readonly #decisions: (Answer & Decision)[] = [];
  readonly #accepted: Answer[] = [];

  constructor(questions: Question[]) {
    this.versions = questions.map((question) => [{ ...question }]);
  }

  #newest(question: number): number {
    return this.versions[question]!.length - 1;
  }

  #versionOf({ question, meaning }: Answer): Version {
    return this.versions[question]![meaning]!;
  }

  /** Returns the version of each question that students get. */
  share(): number[] {
    for (const versions of this.versions) versions.at(-1)!.isShared = true;
    return this.versions.map((_, question) => this.#newest(question));
  }

  /** `isNew` is what the teacher would say of each question. Returns those that she must be asked about. */
  edit(questions: Question[], isNew: boolean[]): number[] {
    const asked = [];
    for (const [nth, question] of questions.entries()) {
      const versions = this.versions[nth]!;
      const current = versions.at(-1)!;
      const isInDoubt = current.isShared && current.words !== question.words;
      if (isInDoubt) asked.push(nth);

      if (isInDoubt && isNew[nth]) versions.push({ ...question });
      else Object.assign(current, question);
    }
    return asked;
  }

  /** The versions whose keys the teacher can correct, newest first. */
  earlierVersions(question: number): Version[] {
    return this.versions[question]!.slice(0, -1)
      .filter(({ isLost }) => !isLost)
      .toReversed();
  }

  loseEarlierVersions(): void {
    for (const version of this.versions.flatMap((versions) => versions.slice(0, -1))) version.isLost = true;
  }

  answersOf({ person }: Sender, question: number): Answer[] {
    return this.answers.filter((one) => one.person === person && one.question === question);
  }

  override(sender: Sender, question: number, points: number | null): void {
    for (const answer of this.answersOf(sender, question)) this.#decide(answer, { points });
  }

  keep(sender: Sender, question: number): void {
    for (const answer of this.answersOf(sender, question)) {
      if (this.#versionOf(answer).isLost) this.#decide(answer, { keptFor: this.#newest(question) });
    }
  }

  acceptLatest(sender: Sender, question: number): void {
    this.#accepted.push(this.answersOf(sender, question).at(-1)!);
  }

  #decide(answer: Answer, change: Partial<Decision>): void {
    const wasWrong = !this.#isRight(answer);
    this.#decisions.push({ ...answer, ...this.#decisionOn(answer), wasWrong, ...change });
  }

  #isRight(answer: Answer): boolean {
    const seen = this.#versionOf(answer);
    return answer.value === (seen.isLost ? this.versions[answer.question]!.at(-1)! : seen).key;
  }

  #decisionOn(answer: Answer): Decision {
    const latest = this.#decisions.findLast(
      (one) => one.person === answer.person && isSameAnswer(one, answer),
    );

    const meaning = this.#newest(answer.question);
    const keptFor = latest?.keptFor === meaning ? meaning : null;
    const wasWrong = latest?.wasWrong ?? false;

    // Points for a wrong answer lapse once the key accepts it.
    const isGradedByKey = !this.#versionOf(answer).isLost || keptFor !== null;
    const hasLapsed = wasWrong && isGradedByKey && this.#isRight(answer);
    return { points: hasLapsed ? null : (latest?.points ?? null), keptFor, wasWrong };
  }

  #pointsFor(answer: Answer): number | null {
    const seen = this.#versionOf(answer);
    const { points, keptFor } = this.#decisionOn(answer);
    if (points !== null) return points;
    if (seen.isLost && keptFor === null) return null;

    return Number(this.#isRight(answer) || this.#accepted.some((one) => isSameAnswer(one, answer)));
  }

  /** Null for a blank. */
  totalOf(sender: Sender): number | null {
    let total = 0;
    for (const question of this.versions.keys()) {
      const all = this.answersOf(sender, question);
      const known = all.filter((answer) => !this.#versionOf(answer).isLost);
      const current = known.filter(({ meaning }) => known.every((other) => other.meaning <= meaning));
      const points = (current.length > 0 ? current : all).map((answer) => this.#pointsFor(answer));
      if (points.length === 0 || !points.every((one) => one !== null)) return null;

      // Only an export shows which upload is the latest.
      total += sender.account === '' ? Math.min(...points) : points.at(-1)!;
    }
    return total;
  }
}
