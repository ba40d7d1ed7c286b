/** A student's browser over the real core: tabs that share `localStorage`, each with its own modules and events. */
import 'fake-indexeddb/auto';
import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { vi } from 'vitest';
import { askExercise } from '../../src/engine/jobs/ask-exercise';
import type { TimedAction } from '../../src/engine/protocol/exercise-protocol';
import type { WhatIfResponse } from '../../src/engine/pkg/raft_playground';
import type { Action } from '../../src/engine/protocol/protocol';
import type { Assignment } from '../../src/share/assignment';
import { realCore } from './real-core';
import { realPage } from './real-page';
import { stubStorage } from './stored';
import { IDBFactory } from 'fake-indexeddb';
import { RECORD_FILE } from '../../src/share/submission-files';

vi.mock('../../src/add-styles', () => ({ addStyles: () => undefined }));

const instance = (await realCore())();

const jsonAt = (path: string): unknown => JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8'));

/** What the built release 9a5151be stored in Chromium for every kind of task, and the submission that it saved. */
export const RELEASED = jsonAt('../stored/browser-with-answers.json') as Record<
  'storage' | 'submission',
  Record<string, string>
>;

export const ASSIGNMENT = JSON.parse(RELEASED.storage['raft-playground.course']!) as Assignment;
export const NAME = RELEASED.storage['raft-playground.tag']!;
export const SALT = 'example salt for week three';
export const PUZZLES = 'puzzles-v2-winners-easy-2';
export const WHAT_IF = 'what-if-no-log-check';

export interface Run {
  actions: TimedAction[];
  until_ms: number;
}

export const STOPPING_RUN = jsonAt('../../../crate/exercises/02-stop-the-cluster/solution.json') as Run;

/** The solution of this student's bug hunt. */
export const HUNT = JSON.parse(RELEASED.submission['find-the-bug.json']!) as Run & { rule: string };

export const [LOSES_DATA] = (
  JSON.parse(RELEASED.submission[`${WHAT_IF}.json`]!) as { answers: [WhatIfResponse] }
).answers;

export const textsIn = (zip: Uint8Array): string[] =>
  Object.values(unzipSync(zip, { filter: ({ name }) => name !== RECORD_FILE })).map((file) =>
    strFromU8(file),
  );

export type Tab = Awaited<ReturnType<typeof loadTab>>;

export class StudentBrowser {
  readonly storage = stubStorage('localStorage');
  readonly tabs = new Set<Tab>();
  readonly #globals = { localStorage, indexedDB: new IDBFactory() };

  constructor(stored: Record<string, string> = { 'raft-playground.tag': NAME }) {
    for (const [key, text] of Object.entries(stored)) this.storage.set(key, text);
  }

  /** Storage is global, so a test with two browsers says which one is in use. */
  use(): void {
    for (const [name, value] of Object.entries(this.#globals)) vi.stubGlobal(name, value);
  }

  async open(): Promise<Tab> {
    const tab = await loadTab();
    this.tabs.add(tab);
    return tab;
  }

  /** Returns what the tab leaves in its `sessionStorage`. */
  close(tab: Tab): string | undefined {
    const session = stubStorage('sessionStorage');
    tab.fire('pagehide');
    this.tabs.delete(tab);
    return session.get('raft-playground.at-hand');
  }

  async reload(tab: Tab): Promise<Tab> {
    const session = this.close(tab);
    const next = await this.open();
    if (session !== undefined) await next.restoreTask(session);
    await next.settle();
    return next;
  }

  /** Until this is called, no tab has heard of the others' writes. */
  async deliverEvents(): Promise<void> {
    for (const tab of this.tabs) {
      tab.fire('storage');
      await tab.settle();
    }
  }
}

async function loadTab() {
  const window = new EventTarget();
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window));
  const page = await realPage(undefined, () => instance);
  const modules = {
    ...(await import('../../src/lessons/answers/code')),
    ...(await import('../../src/lessons/answers/differences')),
    ...(await import('../../src/lessons/answers/migrate')),
    ...(await import('../../src/lessons/answers/owner')),
    ...(await import('../../src/lessons/answers/people')),
    ...(await import('../../src/lessons/answers/puzzles')),
    ...(await import('../../src/lessons/answers/replace')),
    ...(await import('../../src/lessons/answers/status')),
    ...(await import('../../src/lessons/answers/store')),
    ...(await import('../../src/lessons/answers/what-if')),
    ...(await import('../../src/lessons/exercise/bundled-exercises')),
    ...(await import('../../src/lessons/assignment/continue-submission')),
    ...(await import('../../src/lessons/assignment/submission')),
    ...(await import('../../src/lessons/assignment/tasks')),
    ...(await import('../../src/lessons/state/current')),
    ...(await import('./exercise-modules')),
    ...(await import('../../src/lessons/exercise/submit-exercise')),
    ...(await import('../../src/lessons/state/restore')),
    ...(await import('../../src/lessons/state/resume')),
    ...(await import('../../src/panels/tasks/assignment')),
    ...(await import('../../src/panels/programs')),
    ...(await import('../../src/site/assignment')),
    ...(await import('../../src/state/browser/notices')),
    ...(await import('../../src/state/browser/saved-work')),
  };
  const download = vi.spyOn(await import('../../src/ui/download'), 'download').mockReturnValue();

  // Coding steps need the editor, which a test supplies if it wants them.
  modules.switchAssignment({ ...ASSIGNMENT, steps: [] });
  modules.saveOnPageHide();
  const bundled = await modules.bundledExercises();

  function task(id: string) {
    const tasks = modules.exercisesOf(modules.currentAssignment.value!, bundled, modules.studentName.value);
    return tasks.find((one) => one.id === id)!.known!.task;
  }

  /** Replies to the question that `choosing` may ask, and returns whether it did. */
  async function replying(replaces: boolean, choosing: () => Promise<unknown>): Promise<boolean> {
    let wasAsked = false;
    const stop = modules.replaceQuestion.subscribe((question) => {
      wasAsked ||= question !== null;
      question?.reply(replaces);
    });
    await choosing();
    stop();
    return wasAsked;
  }

  return {
    ...modules,
    page,
    task,
    replying,
    /** False if a listener prevents the default. */
    fire: (type: string) => window.dispatchEvent(new Event(type, { cancelable: true })),
    label: (id: string) => modules.statusOf(task(id)).label,
    enter: (id: string) => modules.goToExercise({ exercise: id, key: modules.currentAssignment.value!.key! }),
    startOver: () => modules.beginExercise(modules.exercise.value!.of),
    pressCheck: () => modules.check(modules.exercise.value!),
    add: (replaces = false) => replying(replaces, () => modules.addToSubmission(modules.exercise.value!)),

    /** Takes one side in all differences, or else the suggested ones. Returns the differences' titles. */
    async drop(zip: Uint8Array, side?: 'browser' | 'file'): Promise<string[]> {
      const record = strFromU8(unzipSync(zip)[RECORD_FILE]!);
      await modules.continueFrom(textsIn(zip).map((text) => ({ text, record })));
      // She has worked in both browsers, under one name or none.
      for (let asked; (asked = modules.authorQuestion.value);)
        await asked.reply(asked.here === '' || asked.here === asked.inFile);

      const owner = modules.ownerIn(modules.currentAssignment.value);
      const titles = modules.differencesOf(owner).map(({ title }) => title);
      await modules.settleDifferences(owner, (one) => side ?? modules.suggestionFor(one).side);
      return titles;
    },

    async settle(): Promise<void> {
      while (modules.isOpening.value) await new Promise((resolve) => setImmediate(resolve));
    },

    async perform({ actions, until_ms }: Run): Promise<void> {
      for (const { at_ms, ...action } of actions) {
        if (at_ms * 1000 > page.run.frame.value!.now) await page.moment.goTo(at_ms * 1000);
        await page.run.act(action as Action);
      }
      await page.moment.goTo(until_ms * 1000);
    },

    pickWinners(index: number, winners: number[]): void {
      const blank = askExercise({ ask: 'submission', ...task(PUZZLES), answers: [null, null] });
      modules.answerPuzzle(task(PUZZLES), blank, index, { question: 'winners', winners });
    },

    /** Null if there is nothing to submit. */
    async save(): Promise<Uint8Array | null> {
      download.mockClear();
      await modules.saveSubmission(modules.currentAssignment.value!);
      const zip = download.mock.lastCall?.[2] as Blob | undefined;
      return zip ? new Uint8Array(await zip.arrayBuffer()) : null;
    },
  };
}
