import { deepEqual, equal } from 'node:assert/strict';
import { describe, expect, test } from 'vitest';
import { Tickets } from '../../../../src/engine/run/tickets';
import { seeds, randomBelow } from '../../random';

function popAll(tickets: Tickets): number[] {
  const slots: number[] = [];
  while (tickets.min < Infinity) slots.push(tickets.pop());
  return slots;
}

describe('the order of messages in flight', () => {
  test('gives the earliest first, and by id where times are equal', () => {
    const tickets = new Tickets();
    tickets.push(0, 30, 1);
    tickets.push(1, 10, 4);
    tickets.push(2, 10, 2);
    tickets.push(3, 20, 3);
    expect(tickets.min).toBe(10);
    expect(popAll(tickets)).toEqual([2, 1, 3, 0]);
  });

  test('has nothing due when it is empty', () => {
    const tickets = new Tickets();
    expect(tickets.min).toBe(Infinity);
    tickets.push(5, 1, 1);
    tickets.pop();
    expect([tickets.min, tickets.slotOf(1)]).toEqual([Infinity, -1]);
  });

  test('orders messages that overtake hundreds of others', () => {
    const tickets = new Tickets();
    for (let slot = 0; slot < 300; slot++) tickets.push(slot, 1000 + slot, slot);
    for (let slot = 300; slot < 600; slot++) tickets.push(slot, 1299 - slot, slot);
    const overtaking = Array.from({ length: 300 }, (_, nth) => 599 - nth);
    expect(popAll(tickets)).toEqual([...overtaking, ...Array.from({ length: 300 }, (_, slot) => slot)]);
  });

  test('handles thousands that pass through a few at a time', () => {
    const tickets = new Tickets();
    for (let id = 1; id <= 5000; id++) {
      tickets.push(id % 4, id, id);
      if (id > 3) expect(tickets.pop()).toBe((id - 3) % 4);
    }
    expect(tickets.slots()).toHaveLength(3);
  });

  test('keeps thousands in order after some have left', () => {
    const tickets = new Tickets();
    const come = (from: number, to: number): void => {
      for (let id = from; id <= to; id++) tickets.push(id, id, id);
    };
    const left = (count: number): number[] => Array.from({ length: count }, () => tickets.pop());
    come(1, 100);
    expect(left(50)).toEqual(Array.from({ length: 50 }, (_, nth) => nth + 1));
    come(101, 3100);
    expect(left(3050)).toEqual(Array.from({ length: 3050 }, (_, nth) => nth + 51));
    expect(tickets.min).toBe(Infinity);
  });

  test.each(seeds(40))('agrees with a sorted list under random operations (seed %i)', (seed) => {
    const below = randomBelow(seed);
    const tickets = new Tickets();
    const list: { slot: number; due: number; id: number }[] = [];
    for (let id = 1; id <= 600; id++) {
      const choice = below(10);
      const one = list[below(Math.max(1, list.length))];
      if (choice < 5 || one === undefined) {
        let slot = below(300);
        while (list.some((other) => other.slot === slot)) slot++;
        const due = below(40);
        tickets.push(slot, due, id);
        list.push({ slot, due, id });
      } else if (choice < 7) {
        tickets.remove(one.slot);
        list.splice(list.indexOf(one), 1);
      } else if (choice < 9) {
        one.due = below(40);
        tickets.move(one.slot, one.due);
        expect([tickets.dueOf(one.slot), tickets.slotOf(one.id)]).toEqual([one.due, one.slot]);
      } else {
        list.sort((a, b) => a.due - b.due || a.id - b.id);
        expect(tickets.pop()).toBe(list.shift()?.slot);
      }
      list.sort((a, b) => a.due - b.due || a.id - b.id);
      // These run 24,000 times, and Node's assertions are much faster than `expect`.
      equal(tickets.min, list[0]?.due ?? Infinity);
      deepEqual(
        [...tickets.slots()],
        list.map(({ slot }) => slot).sort((a, b) => a - b),
      );
    }
    expect(popAll(tickets)).toEqual(list.map(({ slot }) => slot));
  });
});
