import { bundled, textOfScenario } from './scenario';
import { Failure } from './status';

/** A test file of the course. */
export interface CourseTest {
  name: string;
  text: string;
}

/** The course's tests, in its order. */
export const courseTests: readonly CourseTest[] = bundled
  .filter(({ group }) => group === 'Course tests')
  .map(({ title, text }) => ({ name: title, text }));

/** Resolves names of course tests, or paths of test files. No names means all course tests. */
export async function testsNamed(names: string[]): Promise<readonly CourseTest[]> {
  if (names.length === 0) return courseTests;
  const tests = await Promise.all(
    names.map(async (name) => {
      // Like the course's `./run all`.
      if (name === 'all') return courseTests;
      const known = courseTests.find((test) => test.name === name);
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
