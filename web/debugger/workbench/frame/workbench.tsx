/** The column beside the stage in which a person writes, runs and tests their own program. */
import { signal } from '@preact/signals';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../../src/add-styles';
import { readStep, STEPS, type CodingStep } from '../../../src/grading/steps';
import { languageOf } from '../../../src/files/program';
import { closeWorkbench } from '../../../src/panels/layout/workbench';
import { room } from '../../../src/state/browser/screen-size';
import shared from '../../../src/panels/page/workbench.css?inline';
import { protocolOf } from '../../protocols/protocols';
import { stageLayout } from '../../../src/stage/view/stage-view';
import type { SharedProgram } from '../../../src/share/shared-program';
import { loadTests, tests } from '../../../src/state/controls/grader';
import { importOrNotify } from '../../../src/state/browser/parts';
import { lingers, toggleLingering } from '../../../src/state/run/playback';
import { bundledScenarios } from '../../../src/state/run/scenarios';
import { download } from '../../../src/ui/download';
import { isFocusFree } from '../../../src/ui/focus';
import { Icon } from '../../../src/ui/icons';
import { shownNameOf } from '../../../src/lessons/answers/names';
import { hasNamedStudent, student } from '../../../src/state/learner/student';
import { ManualLink } from '../../../src/ui/manual-link';
import { Menu } from '../../../src/ui/menu';
import { Loading } from '../../../src/ui/loading';
import { onDemand } from '../../../src/ui/on-demand';
import { Select } from '../../../src/ui/select';
import { change, draft, isLoaded, whenStored } from '../draft';
import { Bugs, BugStrip } from '../checks/bugs';
import { cancelCheck, checkDraft, isCheckRunning } from '../checks/checking';
import { Progress } from '../checks/progress';
import { searchPanel } from '../checks/panel';
import { BuildState } from '../go/go';
import css from './layout.css?inline';
import { lookOf, mainAction } from './main-action';
import { language, Overview } from './overview';
import { onStage, run, save, share, starting } from '../running';
import { Splitter } from './splitter';
import { Status } from './status';
import { check, hideTask, openStep, showsTask, toggleTask } from '../steps/stepping';
import { assignmentOf, Submission, NextAfterSolved, Task } from '../steps/task';
import { findInProgram } from '../checks/search';
import { Tests } from '../checks/tests';
import { Variables } from '../variables';
import { Whole } from '../whole';
import { StorageWarning, VersionQuestion } from '../storage/work-list';
import { openWork } from '../storage/works';
import {
  bringsGo,
  loadInEditor,
  openFindAndReplace,
  path,
  shown,
  showOverview,
  showTab,
  tab,
} from '../panes';

addStyles(shared);
addStyles(css);

const Editor = onDemand(() => import('../editor/editor').then((m) => m.Editor));
const RunDiff = onDemand(() => import('../editor/run-diff').then((m) => m.RunDiff));

const PAGES = { Code: () => null, Progress, Variables, Tests, Bugs, Diff: RunDiff };

/** A coding step has a check of its own. */
const hasMilestones = (program: SharedProgram | null): boolean =>
  protocolOf(program).hasTests && program?.step === undefined;

const pagesOf = (program: SharedProgram | null) =>
  (Object.keys(PAGES) as (keyof typeof PAGES)[]).filter(
    (name) =>
      (name !== 'Tests' || protocolOf(program).hasTests) && (name !== 'Progress' || hasMilestones(program)),
  );

/** A narrower stage has no room for the names of messages, in CSS pixels. */
const NARROW_STAGE = 560;

/** The task makes way for a run that the user asks for. It stays after a check, when it is needed most. */
function runAndWatch(): void {
  if ((stageLayout.peek()?.width ?? 0) < NARROW_STAGE) hideTask();
  void run();
}

const submits = signal(false);

export function Workbench() {
  useEffect(() => void importOrNotify(() => loadTests(bundledScenarios)), []);
  const program = draft.value;
  const isOverview = program === null || tab.value === 'Overview';
  const box = useFocusOn([
    isOverview,
    openWork.value,
    language() === null,
    bringsGo.value,
    submits.value,
    tab.value,
  ]);
  if (!isLoaded.value) return <Loading />;
  const read = program?.step === undefined ? null : readStep(program.step);
  const step = read && 'title' in read ? read : null;
  const isLearning = isOverview ? path.value === 'learn' : step !== null;
  const showsCard = step !== null && showsTask.value && !isOverview;
  const isDone = mainAction.value === 'next';
  const Page =
    tab.value === 'Overview' || !pagesOf(program).includes(tab.value) ? PAGES.Code : PAGES[tab.value];
  return (
    <div class="bench program" ref={box}>
      <div class="bench-head">
        {isOverview ? <OverviewHead /> : <Head program={program} step={step} />}
        {showsCard ? null : (
          <ManualLink
            topic={
              (isOverview ? undefined : protocolOf(program).manual) ??
              (tab.value === 'Bugs' ? 'debug' : isLearning ? 'steps' : 'programs')
            }
          />
        )}
        <button class="quiet square" aria-label="Close your program" onClick={closeWorkbench}>
          <Icon name="close" />
        </button>
      </div>
      {(isOverview || step !== null) && hasNamedStudent.value && <WhoseWork />}
      <StorageWarning />
      <VersionQuestion />
      {isOverview ? <Overview /> : null}
      {program ? (
        // It is only hidden behind the overview, so that the editor keeps what can be undone.
        <div class="bench-body" hidden={isOverview}>
          {showsCard ? <Task step={step} isDone={isDone} /> : null}
          <div class="bench-main">
            {read && 'place' in read ? <p class="bench-warning">{`${read.place}: ${read.message}`}</p> : null}
            {step && submits.value ? <Submission step={step} close={() => (submits.value = false)} /> : null}
            <Tools program={program} step={step} />
            {program.go ? <BuildState program={program} /> : null}
            <Code program={program} />
            <Page />
            <BugStrip />
            <div class="bench-foot" data-tells={onStage.value !== null && !isOverview}>
              <Status program={program} />
              {step && !showsCard ? <NextAfterSolved step={step} isDone={isDone} /> : null}
            </div>
          </div>
        </div>
      ) : null}
      <Splitter />
    </div>
  );
}

/**
 * When a change of screen removes the focused button, the focus goes to the new screen. So it does when the keyboard
 * opens the workbench from the page's header.
 */
function useFocusOn(screen: unknown[]) {
  const box = useRef<HTMLDivElement>(null);
  const before = document.activeElement;
  const hadFocus = box.current?.contains(before) === true;
  const isOpening = box.current === null && before?.matches('.top :focus-visible') === true;
  // Only for the keyboard: on a phone, a focused editor would bring up the keys.
  const leadsToCode = before?.matches('.place :focus-visible, .bench-status :focus-visible') === true;
  useLayoutEffect(() => {
    const now = document.activeElement;
    const isLost = hadFocus && (now === document.body || now?.closest('[hidden]') !== null);
    const find = (selector: string) => box.current?.querySelector<HTMLElement>(selector);
    if (!isLost && !isOpening) {
      // The link or dialog that led here may have gone before the workbench loaded.
      if (isFocusFree()) find('.bench-head h2')?.focus({ preventScroll: true });
      return;
    }

    const code = leadsToCode ? find('.code')?.shadowRoot?.querySelector<HTMLElement>('.cm-content') : null;
    (code ?? find('.choices button') ?? find('.bench-head h2'))?.focus({ preventScroll: leadsToCode });
  }, [...screen, isLoaded.value]);
  return box;
}

/** A bookmark leads here without passing Learn. */
function WhoseWork() {
  const name = shownNameOf(student.value);
  return (
    <p class="bench-whose quiet-text">
      {name === '' ? 'No name yet' : `Working as ${name}`} · <a href="#learn">Someone else?</a>
    </p>
  );
}

function OverviewHead() {
  const program = draft.value;
  return (
    <>
      <h2 tabIndex={-1}>Write Raft</h2>
      {program && (
        <button class="quiet" onClick={() => showTab('Code')}>
          <span>Back to {program.main}</span>
        </button>
      )}
    </>
  );
}

interface Props {
  program: SharedProgram;
  step: CodingStep | null;
}

function Head({ program, step }: Props) {
  const nth = step ? STEPS.indexOf(step) : -1;
  const isPhone = room.value === 'phone';
  const hasSubmitButton = step !== null && assignmentOf(step) !== null && !isPhone;
  const toOverview = (): void => showOverview(step ? 'learn' : 'own');
  const { file } = shown.value;
  const options = [
    [
      { text: 'Find and replace', run: openFindAndReplace },
      step !== null && !hasSubmitButton && { text: 'Submit…', run: () => (submits.value = true) },
      nth >= 0 && {
        text: 'Reset to the starter',
        run: () => whenStored(() => openStep(step!, languageOf(program), true)),
      },
    ],
    [
      !program.go && { text: 'Copy link', run: share },
      {
        text: `Save ${file}`,
        run: () => download(file.replace(/.*\//, ''), 'application/octet-stream', program.files[file] ?? ''),
      },
      { text: 'Save with test and seed', run: save },
    ],
    [
      protocolOf(program).mixesWithOurs && {
        text: 'Mix with four built-in replicas',
        on: program.amongOurs,
        run: () => choose({ amongOurs: !program.amongOurs }),
      },
      { text: 'Follow the messages', on: lingers.value, run: toggleLingering },
    ],
  ];
  return (
    <>
      <button class="quiet back" aria-label="Steps and programs" onClick={toOverview}>
        <Icon name="down" size={12} />
        <span>
          Steps<span class={step || isPhone ? 'roomy' : ''}> and programs</span>
        </span>
      </button>
      <h2 tabIndex={-1}>
        {nth >= 0 ? `${nth + 1}. ` : null}
        {step?.title ?? program.main}
      </h2>
      {step && (
        <button class="quiet" aria-expanded={showsTask.value} onClick={toggleTask}>
          Task
        </button>
      )}
      {hasSubmitButton && (
        <button class="quiet" aria-expanded={submits.value} onClick={() => (submits.value = !submits.value)}>
          Submit…
        </button>
      )}
      <Menu name="Options" groups={options} />
    </>
  );
}

const choose = (parts: Partial<SharedProgram>): void => change({ ...parts, actions: [], now: 0 });

function Tools({ program, step }: Props) {
  const { test, seed } = program;
  const {
    hasTests,
    freePlays: [freePlay, ...otherPlays],
  } = protocolOf(program);
  const offered = hasTests ? tests.value.map(({ name, text }) => ({ name, text })) : otherPlays;
  const all = new Map([...offered, ...(test ? [test] : [])].map((one) => [one.name, one]));
  const isChecking = searchPanel.progress.value !== null;
  return (
    <div class="bench-tools">
      <nav aria-label="Views of your program">
        {pagesOf(program).map((name) => (
          <button key={name} class="quiet" aria-current={tab.value === name} onClick={() => showTab(name)}>
            {name}
          </button>
        ))}
      </nav>
      <div class="bench-row">
        <span class="what-to-run" aria-hidden="true">
          What to run
        </span>
        <Select
          bare
          label="What to run"
          value={test?.name ?? ''}
          options={[
            ['', freePlay.name],
            ...Array.from(all.values(), ({ name, ...more }): [string, string] => [
              name,
              'checks' in more ? 'Found schedule' : hasTests ? `Test ${name}` : name,
            ]),
          ]}
          set={(name) => choose({ test: all.get(name) ?? null })}
        />
        <Whole
          label="Seed"
          value={seed}
          min={0}
          max={Number.MAX_SAFE_INTEGER}
          set={(seed) => choose({ seed })}
        />
        <button
          class={lookOf('run')}
          title="Run (Ctrl+Enter in the editor)"
          aria-busy={starting.value}
          onClick={runAndWatch}
        >
          <Icon name="play" />
          Run
        </button>
        {mainAction.value === 'first search' && (
          <button class="primary" disabled={isChecking} onClick={() => void findInProgram()}>
            Find bugs
          </button>
        )}
        {hasMilestones(program) && <CheckButton />}
        {step && (
          <button
            class={isChecking ? 'check' : `check ${lookOf('check')}`}
            onClick={() => (isChecking ? searchPanel.cancel() : void check(step))}
          >
            {isChecking ? 'Cancel' : 'Check'}
          </button>
        )}
      </div>
    </div>
  );
}

function CheckButton() {
  const isRunning = isCheckRunning.value;
  return (
    <button
      class={isRunning ? 'check' : `check ${lookOf('check')}`}
      title="Find the next thing to fix"
      onClick={() => (isRunning ? cancelCheck() : void checkDraft())}
    >
      {isRunning ? 'Cancel' : 'Check'}
    </button>
  );
}

/** It is only hidden behind other tabs, so that it keeps what can be undone. */
function Code({ program }: Pick<Props, 'program'>) {
  const { files, main } = program;
  const names = Object.keys(files);
  const { file } = shown.value;
  return (
    <div class="bench-code" hidden={tab.value !== 'Code'}>
      {names.length > 1 ? (
        <div class="bench-row">
          <Select
            bare
            label="File"
            value={file}
            options={names.map((name) => [name, name])}
            set={(file) => loadInEditor({ file })}
          />
          {protocolOf(program).isEditable && (
            <button disabled={file === main} onClick={() => change({ main: file })}>
              {file === main ? 'Run starts this file' : 'Start this file'}
            </button>
          )}
        </div>
      ) : null}
      <Editor />
    </div>
  );
}
