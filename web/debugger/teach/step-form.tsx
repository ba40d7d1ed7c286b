/** The form for a step of code: a complete program, the methods that students write, and the check. */
import { signal } from '@preact/signals';
import type { Program } from '../../src/files/program';
import { protocolOf } from '../protocols/protocols';
import { copied, copyByHand } from '../../src/ui/clipboard';
import { closeDialog } from '../../src/ui/dialogs';
import { download } from '../../src/ui/download';
import { NumberField, Switch } from '../../src/ui/fields';
import { plural } from '../../src/ui/format';
import { Select } from '../../src/ui/select';
import { draft, isSameCode, loaded, saveAsFile } from '../workbench/draft';
import { openExactly } from '../workbench/open';
import { starter } from '../runtimes/starters';
import { add, flush } from '../workbench/storage/works';
import { Choices } from '../../src/search/search-panel';
import { CHECKS, FAULTS } from '../../src/grading/step-checks';
import { MAX_LINK_LENGTH } from '../../src/share/link';
import { isLocalAddress, LOCAL_LINK } from '../../src/share/local-address';
import {
  programFile,
  programFragment,
  readProgramFile,
  type SharedProgram,
} from '../../src/share/shared-program';
import { writeStorage, readStorage } from '../../src/state/browser/storage';
import { notify } from '../../src/state/browser/notices';
import {
  methodsOf,
  MAX_SCHEDULES,
  NEW_STEP,
  readStep,
  withBodies,
  type CodingStep,
} from '../../src/grading/steps';
import { addStep } from '../../src/teach/assignment/steps';

const STORAGE_KEY = 'raft-playground.step-draft';

/** `program` is complete. `methods` are removed only from the students' copy. */
interface Draft {
  program: Program;
  step: CodingStep;
  methods: string[];
}

const RUN = { test: null, seed: 1, amongOurs: true, meanings: {}, actions: [], now: 0 };

function draftIn(text: string): Draft | null {
  const read = readProgramFile(text);
  if (!('files' in read)) return null;
  const [step, methods] = [readStep(read.step), read.ofFile?.['methods']];
  const program = { main: read.main, files: read.files };
  return 'place' in step
    ? null
    : { program, step, methods: Array.isArray(methods) ? methods.map(String) : [] };
}

const form = signal<Draft>(
  draftIn(readStorage(STORAGE_KEY) ?? '') ?? {
    program: starter('python', 'complete'),
    step: NEW_STEP,
    methods: ['on_request_vote'],
  },
);
const feedback = signal('');

/** False if the browser refused to store the draft. */
const isStored = signal(true);

/** The stored draft as this tab last saw it. */
let seen = readStorage(STORAGE_KEY);

const fileOf = ({ program, step, methods }: Draft): string =>
  programFile({ ...RUN, ...program, step, ofFile: { methods } });

function edit(parts: Partial<Draft>): void {
  form.value = { ...form.peek(), ...parts };
  feedback.value = '';
  if ('place' in readStep(form.peek().step)) return;
  const stored = readStorage(STORAGE_KEY);
  if (stored !== null && stored !== seen) void setAside(stored, 'The step from another tab', () => undefined);
  const file = fileOf(form.peek());
  writeStorage(STORAGE_KEY, file);
  seen = readStorage(STORAGE_KEY);
  isStored.value = seen === file;
}

/** A draft may hold the only copy of a solution, so save it as a program before `replace` runs. */
async function setAside(file: string, name: string, replace: () => void): Promise<void> {
  const program = readProgramFile(file);
  await loaded;
  const work = 'files' in program ? add({ ...program, typed: true }, true) : null;
  await flush();
  if (work?.isDirty.peek()) {
    notify(`${name} cannot be stored in this browser.`, 'bad', {
      text: 'Save it as a file and continue',
      press() {
        saveAsFile(work);
        replace();
      },
    });
    return;
  }
  if (work) notify(`${name} is kept with its solution under Debug, “Write Raft”, “Steps and programs”.`);
  replace();
}

function replaceDraft(parts: Partial<Draft>): void {
  const isUntouched = seen === null && isStored.peek();
  if (isUntouched) edit(parts);
  else void setAside(fileOf(form.peek()), 'Your previous step', () => edit(parts));
}

/** Opens a step's file. Returns false for any other text. */
export function openStepFile(text: string): boolean {
  const read = draftIn(text);
  if (read) replaceDraft(read);
  return read !== null;
}

function given(methods = form.peek().methods): SharedProgram {
  const { program, step } = form.peek();
  return { ...RUN, ...withBodies(program, step.id, new Map(methods.map((name) => [name, undefined]))), step };
}

function open(program: SharedProgram): void {
  closeDialog();
  void openExactly(program);
}

async function copy(): Promise<void> {
  const link = programFragment(given()).then((fragment) =>
    fragment.length <= MAX_LINK_LENGTH ? location.href.split('#')[0]! + fragment : null,
  );
  const [isCopied, text] = await Promise.all([copied(link), link]);
  if (text === null) feedback.value = 'The step is too long for a link. Give students the file.';
  else if (isCopied)
    feedback.value = isLocalAddress(location) ? `Link copied. ${LOCAL_LINK}` : 'Link copied.';
  else copyByHand('The link to the step', text);
}

/** The same methods stay ticked, also where Python's `on_request_vote` is JavaScript's `onRequestVote`. */
function withSolution(program: Program): Partial<Draft> {
  const plain = (name: string): string => name.replaceAll('_', '').toLowerCase();
  const ticked = form.peek().methods.map(plain);
  return { program, methods: [...methodsOf(program).keys()].filter((name) => ticked.includes(plain(name))) };
}

export function StepForm() {
  const { program, step, methods } = form.value;
  const set = (parts: Partial<CodingStep>): void => edit({ step: { ...step, ...parts } });
  const own = draft.value &&
    protocolOf(draft.value).isEditable && { main: draft.value.main, files: draft.value.files };
  const programs = new Map([
    ['Complete Raft in Python', starter('python', 'complete')],
    ['Complete Raft in JavaScript', starter('javascript', 'complete')],
    ...(own ? [[`${own.main}, from the Write panel`, own] as const] : []),
  ]);
  const [name = program.main] = [...programs].find(([, one]) => isSameCode(one, program)) ?? [];
  const isOnlyHere = !programs.has(name);
  programs.set(name, program);
  return (
    <div class="write">
      <div class="form">
        <fieldset class="form-group">
          <legend>The step</legend>
          {(['title', 'id'] as const).map((key) => (
            <div class="field" key={key}>
              <label for={`step-${key}`}>{key === 'id' ? 'ID, used in submissions' : 'Title'}</label>
              <input
                id={`step-${key}`}
                type="text"
                value={step[key]}
                onInput={(e) => set({ [key]: e.currentTarget.value })}
              />
            </div>
          ))}
          <div class="field">
            <label for="step-text">Text, in Markdown</label>
            <textarea
              id="step-text"
              rows={5}
              value={step.text}
              onInput={(e) => set({ text: e.currentTarget.value })}
            />
          </div>
        </fieldset>
        <fieldset class="form-group">
          <legend>Starter</legend>
          <Select
            label="Your solution"
            value={name}
            options={Array.from(programs.keys(), (one) => [one, one])}
            set={(one) => (isOnlyHere ? replaceDraft : edit)(withSolution(programs.get(one)!))}
          />
          <p>Students write these methods:</p>
          <Choices
            label="Part to write"
            all={[...methodsOf(program).keys()]}
            chosen={methods}
            set={(methods) => edit({ methods })}
          />
        </fieldset>
        <fieldset class="form-group">
          <legend>Check</legend>
          <p>
            Check these parts against Figure 2 and the steps’ time limits. <i>Conventions</i> are the
            starter’s own rules, such as its batch size. <i>Edge cases</i> adds stale messages, and heartbeats
            that do not fit the log.
          </p>
          <Choices label="Checks" all={CHECKS} chosen={step.checks} set={(checks) => set({ checks })} />
          <p>Under these faults:</p>
          <Choices label="Faults" all={FAULTS} chosen={step.faults} set={(faults) => set({ faults })} />
          <NumberField
            label="Schedules"
            value={step.schedules}
            min={1}
            max={MAX_SCHEDULES}
            whole
            set={(schedules) => set({ schedules })}
          />
          <Switch on={step.courseTests} set={(isOn) => set({ courseTests: isOn })}>
            Also run the course’s tests on five replicas
          </Switch>
        </fieldset>
      </div>
      <div class="write-about">
        <State />
      </div>
    </div>
  );
}

function State() {
  const step = readStep(form.value.step);
  if ('place' in step) return <p class="write-wrong" role="alert">{`${step.place} ${step.message}`}</p>;

  const { program, methods } = form.value;
  const toWrite = methods.filter((name) => methodsOf(program).has(name));
  if (toWrite.length === 0) {
    return (
      <p class="write-wrong" role="alert">
        Tick at least one method for students to write. Otherwise they would get your whole solution.
      </p>
    );
  }

  return (
    <div class="write-opened">
      <p role="status">
        <b>{step.title}</b> is ready: {plural(toWrite.length, 'method')} to write,{' '}
        {plural(step.schedules, 'schedule')}. {feedback}
      </p>
      <div class="write-buttons">
        <button class="primary" onClick={() => open(given())}>
          Try it
        </button>
        <button onClick={() => open(given([]))}>Try your solution</button>
        <button onClick={() => void copy()}>Copy link</button>
        <button onClick={() => download(`${step.id}.program.json`, 'application/json', programFile(given()))}>
          Save file
        </button>
        <button onClick={() => (feedback.value = addStep('the step', programFile(given())).text)}>
          Add to the assignment
        </button>
      </div>
      {isStored.value ? null : (
        <p role="alert">
          This browser cannot store your draft.{' '}
          <button
            class="go"
            onClick={() =>
              download(`${step.id}-solution.program.json`, 'application/json', fileOf(form.peek()))
            }
          >
            Save it with your solution
          </button>
        </p>
      )}
      <p class="quiet-text">
        Keep this file or the assignment’s file: you need one of them to grade submissions.
      </p>
    </div>
  );
}
