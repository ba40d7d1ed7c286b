/** Where Write begins: the steps, the ways to bring a program, and the programs that the browser keeps. */
import { signal } from '@preact/signals';
import { addStyles } from '../../../src/add-styles';
import { STEPS } from '../../../src/grading/steps';
import { languageOf, type Language } from '../../../src/files/program';
import { starter, STARTERS, type Starter } from '../../runtimes/starters';
import { pickFile } from '../../../src/panels/gallery/scenario-list';
import {
  storeCodingLanguage,
  storedCodingLanguage,
  LANGUAGES,
} from '../../../src/state/learner/coding-language';
import { Segments } from '../../../src/ui/fields';
import { Icon } from '../../../src/ui/icons';
import { ManualLink } from '../../../src/ui/manual-link';
import { draft, postponed, replace, whenStored } from '../draft';
import { ComingWithGo } from '../go/get-command';
import css from './overview.css?inline';
import { forgetRun } from '../running';
import { openStep, solved } from '../steps/stepping';
import { WorkList } from '../storage/work-list';
import { bringsGo, chooseGo, choosePath, path, type Path } from '../panes';

addStyles(css);

/** The user's last choice in this tab. It also serves a browser that stores nothing. */
const chosen = signal<Language | null>(null);

const OWN_LANGUAGES: [Language | 'go', string][] = [...LANGUAGES, ['go', 'Go']];

function choose(language: Language | 'go'): void {
  chooseGo(language === 'go');
  if (language === 'go') return;
  storeCodingLanguage(language);
  chosen.value = language;
}

/** Null until the user has said it or opened a program. */
export function language(): Language | null {
  const fallback = chosen.value ?? (draft.value && !draft.value.go ? languageOf(draft.value) : null);
  // Another tab, or the list of an assignment, may have asked already.
  return storedCodingLanguage() ?? fallback;
}

const PATHS: [Path, string, string][] = [
  [
    'learn',
    'Learn by writing it',
    `${STEPS.length} steps. In each one, you write part of a working replica.`,
  ],
  ['own', 'Bring your own', 'Run your Raft, test it, and replay the runs in which it fails.'],
];

export function Overview() {
  const now = path.value;
  return (
    <div class="bench-page overview">
      <div class="paths" data-chosen={now !== null}>
        {PATHS.map(([which, title, about]) => (
          <div key={which}>
            <button
              aria-describedby={`path-${which}`}
              aria-pressed={now === which}
              onClick={() => choosePath(which)}
            >
              {title}
            </button>
            <p id={`path-${which}`}>{about}</p>
          </div>
        ))}
      </div>
      <div class="overview-lists">
        {now === 'own' ? <OwnProgram /> : now === 'learn' ? <Learn /> : null}
        <WorkList />
      </div>
    </div>
  );
}

function Learn() {
  const writes = language();
  return (
    <section>
      <div class="bench-row">
        <h3>The steps</h3>
        {writes && <Segments label="Language" value={writes} options={LANGUAGES} set={choose} />}
      </div>
      {writes === null ? <AskLanguage among={LANGUAGES} /> : <Steps language={writes} />}
      <ManualLink topic="rustLab" text="Or write Raft in Rust, on your own machine" />
    </section>
  );
}

function OwnProgram() {
  const writes = bringsGo.value ? 'go' : language();
  return (
    <section>
      <div class="bench-row">
        <h3>Your Raft</h3>
        {writes && <Segments label="Language" value={writes} options={OWN_LANGUAGES} set={choose} />}
      </div>
      {writes === null ? <AskLanguage among={OWN_LANGUAGES} /> : null}
      {writes === 'go' ? <ComingWithGo /> : <Drop />}
      {writes === null || writes === 'go' ? null : (
        <>
          <h3>Or use starter code</h3>
          <Starters language={writes} />
        </>
      )}
    </section>
  );
}

function AskLanguage({ among }: { among: typeof OWN_LANGUAGES }) {
  return (
    <div class="ask-language" role="group" aria-labelledby="ask-language">
      <p id="ask-language">Which language do you want to use?</p>
      {among.map(([one, name]) => (
        <button key={one} onClick={() => choose(one)}>
          {name}
        </button>
      ))}
    </div>
  );
}

function Drop() {
  return (
    <div class="bench-drop">
      <b>Drop your program on this page</b>
      <p>
        Your Python code for Northeastern CS 3700 or 4730, unchanged: one file, several, or a folder. It runs
        as <code>PROGRAM PORT ID OTHER_ID…</code> and never leaves your browser.
      </p>
      <button class={postponed.value ? '' : 'primary'} onClick={pickFile}>
        Choose files…
      </button>
    </div>
  );
}

function Starters({ language }: { language: Language }) {
  const open = (which: Starter): void => {
    forgetRun();
    replace(starter(language, which));
  };
  return (
    <ul class="choices">
      {(Object.keys(STARTERS) as Starter[]).map((which) => (
        <li key={which}>
          <button class="quiet" onClick={() => void whenStored(() => open(which))}>
            {STARTERS[which].title}
          </button>
        </li>
      ))}
    </ul>
  );
}

function Steps({ language }: { language: Language }) {
  const next = STEPS.find(({ id }) => !solved.value.includes(id));
  return (
    <ol class="choices">
      {STEPS.map((step, nth) => (
        <li key={step.id}>
          <button class="quiet" onClick={() => void whenStored(() => openStep(step, language))}>
            <b aria-hidden="true">{nth + 1}</b>
            <span>{step.title}</span>{' '}
            {solved.value.includes(step.id) ? (
              <small class="passes">
                <Icon name="ok" size={12} /> Solved
              </small>
            ) : step === next ? (
              <small>{nth === 0 ? 'Start here' : 'Up next'}</small>
            ) : null}
          </button>
        </li>
      ))}
    </ol>
  );
}
