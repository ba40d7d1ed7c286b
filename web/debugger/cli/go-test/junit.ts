/** The results as JUnit XML: a suite for each folder, and a case for each test with all its seeds. It fits Jenkins's junit-10.xsd. */
import { verdictOfTest, withPlace, type FolderResult, type Group, type TestResult } from './results';
import { firstError } from './table';
import { notRunText, replayLines, runsText, seedsText } from './text';

interface Case {
  name: string;
  seconds: number;
  warning?: string | undefined;
  /** Absent for a pass. What has no verdict is an error, so that CI shows it neither as a pass nor as a failure. */
  problem?: { element: 'failure' | 'error' | 'skipped'; type: string; message: string; text: string };
}

/** XML 1.0 cannot hold most control characters or half a surrogate pair, even as references. */
const NOT_IN_XML = /[^\t\n\r\x20-\x7e\xa0-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

const escaped = (text: string): string =>
  text.replace(NOT_IN_XML, '?').replace(/[&<>"\r]/g, (character) => `&#${character.charCodeAt(0)};`);

const attributes = (values: Record<string, string | number>): string =>
  Object.entries(values)
    .map(([name, value]) => ` ${name}="${escaped(String(value))}"`)
    .join('');

const groupText = (group: Group): string =>
  [withPlace(group), ...group.details, seedsText(group), ...replayLines(group)].join('\n');

function caseOf(test: TestResult): Case {
  const passed = { name: test.name, seconds: test.processorMs / 1000, warning: test.warning };
  const verdict = verdictOfTest(test);
  if (verdict === 'passed') return passed;
  const [top] = test.groups;
  const message = top ? `${runsText(test)}: ${withPlace(top)}` : runsText(test);
  const text = test.groups.map(groupText).join('\n\n');
  let element: 'failure' | 'error' | 'skipped' = 'error';
  if (verdict === 'failed') element = 'failure';
  else if (verdict === 'skipped') element = 'skipped';
  return { ...passed, problem: { element, type: top?.kind ?? verdict, message, text } };
}

const errorCase = (name: string, type: string, text: string): Case => ({
  name,
  seconds: 0,
  problem: { element: 'error', type, message: firstError(text), text },
});

const notRunCase = (name: string): Case => ({
  name,
  seconds: 0,
  problem: { element: 'skipped', type: 'not run', message: notRunText({ notRun: [name] }), text: '' },
});

const countOf = (cases: readonly Case[], element: string): number =>
  cases.filter(({ problem }) => problem?.element === element).length;

function totalsOf(cases: readonly Case[]): Record<string, string | number> {
  const time = cases.reduce((sum, { seconds }) => sum + seconds, 0).toFixed(3);
  return {
    tests: cases.length,
    failures: countOf(cases, 'failure'),
    errors: countOf(cases, 'error'),
    time,
  };
}

function caseXml({ name, seconds, warning, problem }: Case, classname: string): string {
  const start = `    <testcase${attributes({ name, classname, time: seconds.toFixed(3) })}`;
  if (problem === undefined) {
    if (warning === undefined) return `${start}/>\n`;
    return `${start}>\n      <system-err>${escaped(warning)}</system-err>\n    </testcase>\n`;
  }
  const { element, type, message, text } = problem;
  const about = attributes(element === 'skipped' ? { message } : { type, message });
  return `${start}>\n      <${element}${about}>${escaped(text)}</${element}>\n    </testcase>\n`;
}

/** `missing` says which results are not there, so that a partial report cannot look green. */
export function asJunit(results: readonly FolderResult[], missing?: string): string {
  const suites = results.map(({ folder, package: importPath, result, error = '', tests, notRun = [] }) => ({
    // In a class, only the folders differ. But "." names nothing.
    name: /^[./\\]+$/.test(folder) ? (importPath ?? '(package)') : folder,
    cases:
      tests.length > 0
        ? [...tests.map(caseOf), ...notRun.map(notRunCase)]
        : [errorCase('(all tests)', result, error)],
  }));
  if (missing !== undefined)
    suites.push({ name: '(missing)', cases: [errorCase('(missing)', 'unfinished', missing)] });
  const body = suites.map(({ name, cases }) => {
    const inner = cases.map((one) => caseXml(one, name)).join('');
    const about = attributes({ name, ...totalsOf(cases), skipped: countOf(cases, 'skipped') });
    return `  <testsuite${about}>\n${inner}  </testsuite>\n`;
  });
  const totals = attributes({
    name: 'raft-playground test',
    ...totalsOf(suites.flatMap(({ cases }) => cases)),
  });
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites${totals}>\n${body.join('')}</testsuites>\n`;
}
