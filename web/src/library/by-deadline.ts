/** Waits in the order of their deadlines. Thousands may end one by one, so a removal moves none of the others. */
export class ByDeadline<Wait extends { deadline: number }> {
  readonly #open = new Set<Wait>();
  /** Also has waits that have been removed. All before `#start` are such. */
  #sorted: Wait[] = [];
  #start = 0;

  get size(): number {
    return this.#open.size;
  }

  /** Of several with the earliest deadline, the one that was added first. */
  get first(): Wait | undefined {
    return this.#sorted[this.#start];
  }

  add(wait: Wait): void {
    let position = this.#sorted.length;
    while (position > this.#start && this.#sorted[position - 1]!.deadline > wait.deadline) position--;

    this.#sorted.splice(position, 0, wait);
    this.#open.add(wait);
  }

  remove(wait: Wait): void {
    this.#open.delete(wait);
    while (this.first && !this.#open.has(this.first)) this.#start++;

    if (this.#sorted.length > 2 * this.#open.size) this.#dropRemoved();
  }

  takeAll(): Wait[] {
    this.#dropRemoved();
    this.#open.clear();
    return this.#sorted.splice(0);
  }

  #dropRemoved(): void {
    this.#sorted = this.#sorted.filter((wait) => this.#open.has(wait));
    this.#start = 0;
  }
}
