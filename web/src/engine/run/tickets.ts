/** A new message may overtake this many at the end of the sorted row. If it overtakes more, it goes to the heap. */
const NEAR = 16;

/**
 * The messages in flight, by slot, in the order in which they are handled: the earliest first, and of two that are
 * due at the same time the one that was sent first.
 *
 * Most messages are due after nearly all that were sent before them. They form a row, which is used up from the
 * front. Messages that overtake many others go to a heap. Memory is only allocated when row or heap grow.
 * Priority queues from npm, such as flatqueue, do not order messages that are due at the same time.
 */
export class Tickets {
  /** When the first message is due; Infinity if there is none. */
  min = Infinity;

  /** When each message is due, and its id, by slot. */
  #due = new Float64Array();
  #id = new Float64Array();
  /** The capacity in slots. Engines read this faster than the length of an array. */
  #slots = 0;

  #row = new Int32Array(1024);
  #room = 1024;
  #first = 0;
  #end = 0;
  /** When the last message of the row is due, and its id, even if it has left the row since. */
  #lastDue = -Infinity;
  #lastId = -Infinity;
  #heap: number[] = [];

  push(slot: number, due: number, id: number): void {
    if (slot >= this.#slots) this.#growTo(slot);
    this.#due[slot] = due;
    this.#id[slot] = id;
    if (this.#end === this.#room) this.#makeRoom();
    if (due < this.min) this.min = due;
    const row = this.#row;
    if (due > this.#lastDue || (due === this.#lastDue && id > this.#lastId) || this.#end === this.#first) {
      row[this.#end++] = slot;
      this.#lastDue = due;
      this.#lastId = id;
      return;
    }
    const nearest = Math.max(this.#first, this.#end - NEAR);
    let at = this.#end - 1;
    while (at > nearest && this.#precedes(slot, row[at - 1]!)) at--;
    if (at > this.#first && this.#precedes(slot, row[at - 1]!)) {
      this.#siftUp(slot);
    } else {
      for (let to = this.#end++; to > at; to--) row[to] = row[to - 1]!;
      row[at] = slot;
    }
  }

  /** Takes out the first message. There must be one. */
  pop(): number {
    if (this.#heap.length > 0) return this.#popEither();
    const row = this.#row;
    const next = this.#first + 1;
    this.#first = next;
    this.min = next < this.#end ? this.#due[row[next]!]! : Infinity;
    return row[next - 1]!;
  }

  /** Like `pop`, if the heap is not empty. */
  #popEither(): number {
    const top = this.#heap[0]!;
    const front = this.#row[this.#first]!;
    const isInRow = this.#first < this.#end && this.#precedes(front, top);
    if (isInRow) this.#first++;
    else this.#siftDown(this.#heap.pop()!);
    const next = this.#first < this.#end ? this.#due[this.#row[this.#first]!]! : Infinity;
    this.min = this.#heap.length > 0 ? Math.min(next, this.#due[this.#heap[0]!]!) : next;
    return isInRow ? front : top;
  }

  remove(slot: number): void {
    const others = this.slots().filter((other) => other !== slot);
    this.#heap = [];
    this.#first = this.#end = 0;
    this.#lastDue = this.#lastId = -Infinity;
    this.min = Infinity;
    for (const other of others) this.push(other, this.#due[other]!, this.#id[other]!);
  }

  /** Changes when a message is due. */
  move(slot: number, due: number): void {
    this.remove(slot);
    this.push(slot, due, this.#id[slot]!);
  }

  dueOf(slot: number): number {
    return this.#due[slot]!;
  }

  /** The slot of a message, by id; −1 if it is not in flight. */
  slotOf(id: number): number {
    return this.slots().find((slot) => this.#id[slot] === id) ?? -1;
  }

  /** All slots, in ascending order. */
  slots(): Int32Array {
    // Every frame asks, and a typed array sorts without calling a comparison.
    const slots = new Int32Array(this.#end - this.#first + this.#heap.length);
    slots.set(this.#heap);
    slots.set(this.#row.subarray(this.#first, this.#end), this.#heap.length);
    return slots.sort();
  }

  #precedes(slot: number, other: number): boolean {
    const due = this.#due[slot]!;
    const otherDue = this.#due[other]!;
    return due < otherDue || (due === otherDue && this.#id[slot]! < this.#id[other]!);
  }

  /** Adds a slot to the heap. */
  #siftUp(slot: number): void {
    const heap = this.#heap;
    let at = heap.length;
    for (let above; at > 0 && this.#precedes(slot, heap[(above = (at - 1) >> 1)]!); at = above) {
      heap[at] = heap[above]!;
    }
    heap[at] = slot;
  }

  /** Puts a slot at the top of the heap, in place of the first, and lets it sink to where it belongs. */
  #siftDown(slot: number): void {
    const heap = this.#heap;
    const size = heap.length;
    if (size === 0) return;
    let at = 0;
    for (let below; (below = 2 * at + 1) < size; at = below) {
      if (below + 1 < size && this.#precedes(heap[below + 1]!, heap[below]!)) below++;
      if (this.#precedes(slot, heap[below]!)) break;
      heap[at] = heap[below]!;
    }
    heap[at] = slot;
  }

  #growTo(slot: number): void {
    const [due, id] = [this.#due, this.#id];
    this.#slots = 2 * slot + 64;
    this.#due = new Float64Array(this.#slots);
    this.#id = new Float64Array(this.#slots);
    this.#due.set(due);
    this.#id.set(id);
  }

  /** Moves the row to the front of its array. If less than half of the array is free there, doubles it first. */
  #makeRoom(): void {
    if (this.#first < this.#room / 2) {
      const row = this.#row;
      this.#room *= 2;
      this.#row = new Int32Array(this.#room);
      this.#row.set(row);
    }
    this.#row.copyWithin(0, this.#first, this.#end);
    this.#end -= this.#first;
    this.#first = 0;
  }
}
