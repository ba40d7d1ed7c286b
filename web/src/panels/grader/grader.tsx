/** Runs the CS 3700 tests, and shows both the CS 3700 grader's verdicts and what that grader cannot see. */
import { useEffect, useRef } from 'preact/hooks';
import {
  cancel,
  choose,
  chooseSeeds,
  groups,
  MAX_SEEDS,
  prepare,
  profile,
  progress,
  run,
  seeds,
  tallies,
  tests,
  took,
  trouble,
} from '../../state/controls/grader';
import { notify } from '../../state/browser/notices';
import { bundledScenarios } from '../../state/run/scenarios';
import { addStyles } from '../../add-styles';
import { DropHere } from '../../ui/drop-here';
import { NumberField } from '../../ui/fields';
import { Select } from '../../ui/select';
import { count, plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { room } from '../../state/browser/screen-size';
import { Cards } from './cards';
import css from './grader.css?inline';
import { addFiles, dismissUndo, refused, taken } from './own-files';
import { Table } from './table';
import { summary } from './format';

addStyles(css);

export function Grader() {
  useEffect(() => {
    prepare(bundledScenarios).catch(() => notify('The course tests could not be loaded. Try again.', 'bad'));
    return dismissUndo;
  }, []);
  return (
    <DropHere take={takeDropped}>
      <div class="grader">
        <p class="grader-whose">
          <b>These results are for the Raft built into this page, not for your program.</b> To test yours,
          choose “Debug” above, or use the command line.
        </p>
        <Controls />
        <Feedback />
        {room.value === 'wide' ? <Table /> : <Cards />}
        <p class="quiet-text grader-notes">
          The small numbers are the limits for bonus, full and partial credit. With several seeds, the worst
          tier is shown. Latency is simulated at 100 µs per hop.
          {[...tallies.value.values()].some(({ warnings }) => warnings.length > 0)
            ? ' *: the grader ignores a field of this file; the test’s details say which.'
            : ''}
        </p>
      </div>
    </DropHere>
  );
}

/** Dropped files join the list instead of opening on the stage. */
function takeDropped({ files }: DataTransfer): void {
  void addFiles([...files]);
}

function Controls() {
  const busy = progress.value !== null;
  return (
    <div class="grader-controls">
      <button
        class="primary"
        disabled={busy || tests.value.length === 0}
        onClick={() => void run(tests.value)}
      >
        <Icon name="play" />
        Run all
      </button>
      <NumberField label="Seeds" value={seeds.value} min={1} max={MAX_SEEDS} whole set={chooseSeeds} />
      <Select
        label="Replicas"
        value={profile.value}
        options={[
          ['course', 'course profile'],
          ['default', 'defaults'],
        ]}
        set={choose}
      />
      <AddFile />
      <Progress />
    </div>
  );
}

function AddFile() {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button title="Your own test file, in the course’s format" onClick={() => input.current?.click()}>
        Add a file…
      </button>
      <input
        ref={input}
        type="file"
        hidden
        multiple
        accept=".json,application/json"
        aria-label="Test file"
        onChange={(e) => {
          void addFiles([...(e.currentTarget.files ?? [])]);
          // Allow the same file to be picked again after it is fixed.
          e.currentTarget.value = '';
        }}
      />
    </>
  );
}

function Progress() {
  const now = progress.value;
  const last = took.value;
  if (now === null) {
    const all = groups.value.flatMap(({ tests: own }) => own.map(({ id }) => tallies.value.get(id)));
    const said = summary(all.filter((tally) => tally !== undefined));
    const time = last ? ` ${plural(last.runs, 'run')} in ${(last.ms / 1000).toFixed(2)} s.` : '';
    return (
      <div class="grader-progress">
        <p role="status">
          {said}
          {time}
        </p>
      </div>
    );
  }
  return (
    <div class="grader-progress">
      <progress max={now.all} value={now.done} aria-label="Runs graded" />
      <span>
        {count(now.done)} of {count(now.all)}
      </span>
      <button onClick={cancel}>Cancel</button>
    </div>
  );
}

/** Reports errors and added files. */
function Feedback() {
  const wrong = refused.value ?? trouble.value;
  const box = useRef<HTMLParagraphElement>(null);
  // The list may be scrolled down when a file is dropped.
  useEffect(() => {
    if (wrong !== null) box.current?.scrollIntoView({ block: 'nearest' });
  }, [wrong]);
  return (
    <>
      <p class="wrong" role="alert" ref={box}>
        {wrong}
      </p>
      <p class="unseen" role="status">
        {taken.value ? `Added: ${taken.value}.` : ''}
      </p>
    </>
  );
}
