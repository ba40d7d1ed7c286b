/** A submission of code: its first failure, and the methods that the student wrote, with the failing line marked. */
import { useSignal } from '@preact/signals';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { addStyles } from '../../src/add-styles';
import { STEPS } from '../../src/grading/steps';
import { starterOf } from '../grading/step-code';
import { languageOf, type Program } from '../../src/files/program';
import { nameOfStep } from '../../src/share/assignment';
import { readProgramFile } from '../../src/share/shared-program';
import { count } from '../../src/ui/format';
import css from './code-details.css?inline';
import { failureOnPage } from './code-judge';
import { marksOf, type FirstFailure, type Marks } from './first-failure';
import type { GradedFile } from '../../src/grading/class/class-table/class-table';
import { knownTexts } from '../../src/teach/submissions/class-table-state';
import { Verdict } from '../../src/teach/class-table/verdict';
import { linesOf, writtenLines } from './written';

addStyles(css);

/** The program that the step gave to the student. A teacher's own step replaces a bundled one of the same id. */
function starterFor(id: string, program: Program): Program | undefined {
  const own = knownTexts.value.findLast((text) => nameOfStep(text)?.id === id);
  const read = own === undefined ? undefined : readProgramFile(own);
  if (read) return 'files' in read ? read : undefined;
  const step = STEPS.find((one) => one.id === id);
  return step && starterOf(step, languageOf(program), () => undefined);
}

/** Undefined while the program runs again. */
function useFailure({ failedRun, reason }: GradedFile, program: Program): FirstFailure | null | undefined {
  const [known, setKnown] = useState<{ of: unknown; failure: FirstFailure | null }>();
  useEffect(() => {
    if (!failedRun) return undefined;
    const cancel = new AbortController();
    void failureOnPage(program, failedRun, reason, cancel.signal).then((failure) => {
      if (!cancel.signal.aborted) setKnown({ of: failedRun, failure });
    });
    return () => cancel.abort();
  }, [failedRun]);
  if (!failedRun) return null;
  return known?.of === failedRun ? known.failure : undefined;
}

export function CodeDetails({ row, program }: { row: GradedFile; program: Program }) {
  const failure = useFailure(row, program);
  const starter = useMemo(() => starterFor(row.exercise, program), [row.exercise, program]);
  const files = Object.entries(program.files).map(([name, code]): SourceProps => {
    const given = starter?.files[name === program.main ? starter.main : name];
    const pick = (marked: number[]): number[] =>
      given === undefined ? [] : writtenLines(code, given, languageOf(program), marked);
    const own = given === undefined ? linesOf(code).map((_, nth) => nth + 1) : pick([]);
    const marks = failure ? marksOf(failure, name, own) : null;
    return { name, code, written: pick(marks?.failing ?? []), marks };
  });
  return (
    <>
      <div class="code-failure" role="status">
        <Failure row={row} failure={failure} where={legendOf(files.find(({ marks }) => marks)?.marks)} />
      </div>
      {files.map((file) => (
        <Source key={file.name} {...file} />
      ))}
    </>
  );
}

function legendOf(marks: Marks | null | undefined): string {
  if (!marks) return 'This failure could not be traced to a line of the student’s code.';
  const lines = `${marks.failing.length > 1 ? 'Lines' : 'Line'} ${marks.failing.join(', ')}`;
  if (marks.kind === 'named')
    return `${lines} is marked.${marks.ran.length > 0 ? ' A bar shows the student’s lines that led there.' : ''}`;
  const did = marks.kind === 'sent' ? 'sent a message' : 'ran last';
  return `${lines} ${did} at that moment. The cause may be elsewhere: a bar marks the lines that ran then.`;
}

interface FailureProps {
  row: GradedFile;
  failure: FirstFailure | null | undefined;
  /** What the marks in the code mean. */
  where: string;
}

function Failure({ row, failure, where }: FailureProps) {
  const verdict = <Verdict of={row.verdict} />;
  if (failure === undefined) return <p>{verdict} Running the program again, to find the failing line…</p>;
  if (!failure?.isOfCheck) {
    return (
      <>
        <p>
          {verdict} {row.reason}
        </p>
        {row.failedRun ? (
          <p class="quiet-text">
            {where}{' '}
            {row.failedRun.isInCheck ? '' : 'The program passed the schedules in the student’s own Check.'}
          </p>
        ) : null}
      </>
    );
  }
  return (
    <>
      <p>
        {verdict} <b>{failure.finding.name}:</b> {failure.finding.text}
      </p>
      <p class="quiet-text">The student’s own Check reports this, too. {where}</p>
      <details>
        <summary>The grader’s reason, as in the CSV file</summary>
        <p>{row.reason}</p>
      </details>
    </>
  );
}

interface SourceProps {
  name: string;
  code: string;
  /** The lines to show at first. Without any, the whole file shows. */
  written: number[];
  marks: Marks | null;
}

/** A submission may have any number of lines, and each numbered one is an element. */
const MAX_NUMBERED = 5000;

function Source({ name, code, written, marks }: SourceProps) {
  const marked = marks?.failing ?? [];
  const wantsAll = useSignal(false);
  const box = useRef<HTMLPreElement>(null);
  const lines = linesOf(code);
  const isPart = written.length > 0 && written.length < lines.length;
  const shown = isPart && !wantsAll.value ? written : lines.map((_, nth) => nth + 1);
  const target = marked[0] ?? written[0];
  useLayoutEffect(() => {
    const pre = box.current!;
    const line = pre.querySelector<HTMLElement>(`[data-line="${target}"]`);
    if (line) pre.scrollTop = line.offsetTop - (marked.length > 0 ? pre.clientHeight / 2 : 0);
  }, [target, wantsAll.value]);
  return (
    <div class="code-file">
      <p>
        <b>{name}</b>
        {isPart ? (
          <button class="go" onClick={() => (wantsAll.value = !wantsAll.value)}>
            {wantsAll.value ? 'Show only what the student wrote' : `Show all ${count(lines.length)} lines`}
          </button>
        ) : null}
      </p>
      <pre ref={box} class="mono" tabIndex={0} role="group" aria-label={name}>
        {shown.length > MAX_NUMBERED
          ? code
          : shown.map((number, nth) => {
              const Line = marked.includes(number) ? 'mark' : 'span';
              const followsGap = nth > 0 && shown[nth - 1] !== number - 1;
              return (
                <Line
                  key={number}
                  data-line={number}
                  data-ran={marks?.ran.includes(number) ? true : undefined}
                  data-gap={followsGap || undefined}
                >
                  {`${lines[number - 1] ?? ''}\n`}
                </Line>
              );
            })}
      </pre>
    </div>
  );
}
