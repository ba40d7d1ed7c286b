import { bundled, textOfScenario } from './scenario';
import { Failure } from './status';

/** A test file of CS 3700. */
export interface Cs3700Test {
  name: string;
  text: string;
}

/** The CS 3700 tests, in the order of that course's grader. */
export const cs3700Tests: readonly Cs3700Test[] = bundled
  .filter(({ group }) => group === 'Course tests')
  .map(({ title, text }) => ({ name: title, text }));

/** Resolves names of CS 3700 tests, or paths of test files. No names means all CS 3700 tests. */
export async function testsNamed(names: string[]): Promise<readonly Cs3700Test[]> {
  if (names.length === 0) return cs3700Tests;
  const tests = await Promise.all(
    names.map(async (name) => {
      // Like CS 3700's `./run all`.
      if (name === 'all') return cs3700Tests;
      const known = cs3700Tests.find((test) => test.name === name);
      if (known !== undefined) return known;
      return { name, text: await textOfScenario(name).catch((failure: unknown) => noTest(name, failure)) };
    }),
  );
  return tests.flat();
}

function noTest(name: string, failure: unknown): never {
  if (name === '-' || !(failure instanceof Failure)) throw failure;
  throw new Failure(`${failure.message}; and the course has no test with this name`);
}
