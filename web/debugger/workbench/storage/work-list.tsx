/** What the workbench shows of storage: the list of the user's programs, and a warning if the browser refuses them. */
import { useEffect, useState } from 'preact/hooks';
import { isSameJson } from '../../../src/lessons/answers/same-json';
import { passedCodeOf } from '../../../src/lessons/answers/code';
import { readProgramFile } from '../../../src/share/shared-program';
import { readStep, type CodingStep } from '../../../src/grading/steps';
import { languageOf } from '../../../src/files/program';
import { storeCodingLanguage } from '../../../src/state/learner/coding-language';
import { AskFirst } from '../../../src/ui/fields';
import { plural } from '../../../src/ui/format';
import { Icon } from '../../../src/ui/icons';
import {
  atRisk,
  cancelPostponed,
  dropVersionQuestion,
  openPostponed,
  postponed,
  reopen,
  rivalVersions,
  saveAsFile,
  whenStored,
} from '../draft';
import { forgetRun } from '../running';
import type { Work } from './work';
import { add, openWork, refusal, remove, sync, works } from './works';
import { isAvailable } from './owned';

const DATE = new Intl.DateTimeFormat('en', { dateStyle: 'medium', timeStyle: 'short' });

/** A long list would push the starters and the steps out of sight. */
const ROWS_AT_FIRST = 4;

const isEdited = ({ isOwn, program }: Work): boolean =>
  program.value === null || (isOwn && program.value.typed === true);

export function WorkList() {
  useEffect(() => void sync(), []);
  const [showsAll, setShowsAll] = useState(false);
  const available = works.value.filter(isAvailable);
  const hidden = works.value.filter((work) => isEdited(work) && !isAvailable(work));
  const edited = available.filter(isEdited);
  const unedited = available.filter((work) => !isEdited(work));
  if (available.length + hidden.length === 0) return null;
  return (
    <section class="works" aria-label="Your programs">
      <h3>Your programs</h3>
      <Rows of={showsAll ? edited : edited.slice(0, ROWS_AT_FIRST)} />
      {edited.length > ROWS_AT_FIRST ? (
        <button onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? `Show the latest ${ROWS_AT_FIRST}` : `Show all ${edited.length}`}
        </button>
      ) : null}
      {unedited.length > 0 ? (
        <details>
          <summary>Opened, but not edited here ({unedited.length})</summary>
          <Rows of={unedited} />
          {unedited.length > 1 ? (
            <AskFirst
              look="quiet"
              question={`Delete ${plural(unedited.length, 'program')} for good?`}
              press={() => deleteAll(unedited)}
            >
              Delete these {unedited.length}…
            </AskFirst>
          ) : null}
        </details>
      ) : null}
      {hidden.length > 0 ? (
        <p class="quiet-text">
          Other students and assignments have their own code in this browser. You can switch to them in{' '}
          <a href="#learn">Learn</a>.
        </p>
      ) : null}
    </section>
  );
}

const Rows = ({ of }: { of: Work[] }) =>
  of.length === 0 ? null : (
    <ul>
      {of.map((work) => (
        <Row key={work.id} work={work} />
      ))}
    </ul>
  );

/** Whether this is the very code that has passed. A file may have brought a second version. */
function hasPassed({ owner, program }: Work, { id, title }: CodingStep): boolean {
  const isBundled = typeof program.value!.step === 'string';
  const passed = passedCodeOf({ kind: 'code', owner, id, ...(!isBundled && { title }) });
  return passed !== null && isSameJson(passed.files, program.value!.files);
}

function describe(work: Work): { name: string; about: string } {
  const program = work.program.value;
  if (!program) {
    const read = readProgramFile(work.record.file);
    return { name: 'Unreadable program', about: 'files' in read ? '' : `${read.place} ${read.message}` };
  }
  const { main, files, step } = program;
  const ofStep = step === undefined ? null : readStep(step);
  const lines = Object.values(files).reduce((sum, text) => sum + text.trimEnd().split('\n').length, 0);
  const about = [
    ...(ofStep && 'title' in ofStep ? [ofStep.title] : []),
    ...(ofStep && 'title' in ofStep && hasPassed(work, ofStep) ? ['passed the check'] : []),
    plural(lines, 'line'),
    work.isDirty.value && refusal.value !== null ? 'not stored' : DATE.format(work.changedAt),
  ];
  return { name: main, about: about.join(' · ') };
}

function Row({ work }: { work: Work }) {
  const { name, about } = describe(work);
  const isOpen = work === openWork.value;
  const open = (): void => {
    if (!isOpen) forgetRun();
    reopen(work);
  };
  return (
    <li>
      <div class="bench-row listed">
        <span>
          <b>{name}</b> {isOpen ? <em>in the editor</em> : null}
          <small>{about}</small>
        </span>
        {work.program.value && (
          <button aria-label={`Open ${name}`} onClick={() => (isOpen ? open() : void whenStored(open))}>
            Open
          </button>
        )}
        <button
          class="quiet square"
          aria-label={`Save ${name} as a file`}
          title="Save as a file"
          onClick={() => saveAsFile(work)}
        >
          <Icon name="save" />
        </button>
        <AskFirst
          look="quiet square"
          label={`Delete ${name}`}
          title="Delete"
          question="Delete it for good?"
          press={() => deleteAll([work])}
        >
          <Icon name="close" />
        </AskFirst>
      </div>
    </li>
  );
}

function deleteAll(chosen: readonly Work[]): void {
  if (chosen.some((work) => work === openWork.peek())) forgetRun();
  for (const work of chosen) void remove(work);
}

const REFUSALS = {
  full: 'The browser’s storage is full.',
  unavailable: 'This browser cannot store your code.',
};

export function StorageWarning() {
  const [why, next, unsaved] = [refusal.value, postponed.value, atRisk.value];
  // Once the code is safe, the question is out of date.
  useEffect(() => {
    if (unsaved.length === 0) cancelPostponed();
  }, [unsaved.length]);
  if (why === null) return null;
  const names = [...new Set(unsaved.map((work) => work.program.value?.main))].join(', ');
  const save = (): void => unsaved.forEach(saveAsFile);
  return (
    <div class="bench-warning" role="alert">
      <p>
        <b>{REFUSALS[why]}</b>{' '}
        {unsaved.length === 0
          ? 'Save your work as a file.'
          : `Your changes to ${names} are not stored. Save them before you ${next ? 'open another program' : 'close this tab'}.`}
      </p>
      {unsaved.length === 0 ? null : next ? (
        <div class="bench-row">
          <button
            class="primary"
            onClick={() => {
              save();
              openPostponed();
            }}
          >
            Save and open
          </button>
          <button onClick={openPostponed}>Open anyway</button>
          <button onClick={cancelPostponed}>Cancel</button>
        </div>
      ) : (
        <div class="bench-row">
          <button onClick={save}>Save as a file</button>
        </div>
      )}
    </div>
  );
}

export function VersionQuestion() {
  const rivals = rivalVersions.value;
  if (rivals === null || rivals.ofFile !== openWork.value) return null;

  function continueWith(work: Work): void {
    const program = work.program.peek()!;
    dropVersionQuestion();
    storeCodingLanguage(languageOf(program));
    if (work !== openWork.peek()) forgetRun();
    reopen(add(program, true, work.owner));
  }

  return (
    <div class="bench-warning" role="alert">
      <p>
        <b>This browser has other code for this step.</b> Which version do you want to continue with? Both
        stay under “Steps and programs”.
      </p>
      <div class="bench-row">
        <button onClick={() => continueWith(rivals.ofFile)}>The file’s code</button>
        <button onClick={() => continueWith(rivals.here)}>This browser’s code</button>
      </div>
    </div>
  );
}
