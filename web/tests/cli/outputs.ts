/** For tests of what commands write. */
import { readFileSync } from 'node:fs';
import { zipSync } from 'fflate';
import { expect } from 'vitest';
import { call } from '../command-line';
import { write } from './scratch';

export const cli = (line: string) => call(line.split(' '));
export const lineOf = (folder: string, more: object = {}): string =>
  `${JSON.stringify({ folder, inAllShards: 2, result: 'nothing broke', tried: 3, ...more })}\n`;

const FILES = {
  'mine.js': 'class Replica extends Server {}\n',
  'other.py': 'print()\n',
  '3700kvstore': '#!/bin/sh\n',
  'lab/raft.go': 'package raft\n',
  'Store.java': 'class Store {}\n',
  'a.jsonl': lineOf('a'),
  'b.jsonl': lineOf('b'),
  'empty.jsonl': '',
  'utf16.out': Buffer.from(`\ufeff${lineOf('c')}`, 'utf16le'),
  'ada.json': '{"hand_in": 1}',
  'scenario.json': '{"replicas": 3}',
  'saved.json': '{"raft_playground_program": 1, "program": {}}',
  'salt.txt': 'pepper',
  'export.zip': zipSync({ 'ada.json': new Uint8Array(1) }),
};

export async function expectRefusal(line: string, what: string): Promise<void> {
  write(FILES);
  expect(await cli(line)).toEqual({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining(`which is ${what}`) as string,
  });
  for (const [name, content] of Object.entries(FILES))
    expect(readFileSync(name), name).toEqual(Buffer.from(content));
}

export const CONTROL = /(?!\r\n|[\n\t])\p{Cc}/u;
