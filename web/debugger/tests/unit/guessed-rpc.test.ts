/** The page and the debugger's core both guess what a message is. */
import { expect, test } from 'vitest';
import guesses from '../../../../crate/programs/src/protocols/cs3700/guesses.json';
import { guessedRpc } from '../../../src/engine/playback/guessed-rpc';

test.each(guesses)('the page guesses what the core does for $name', ({ name, fields, ...expected }) => {
  const { kind, isResponse, accepted = null } = guessedRpc(name, fields);
  expect({ kind, isResponse, accepted }).toEqual(expected);
});
