import { render } from 'preact';
import { App } from './app';
import { bufferKeys } from './app/start/early-keys';
import { openPage } from './app/start/opening';
import './tokens.css';
import './site/header.css';
import './app.css';
import './forced-colors.css';
import './zoomed.css';
import './ui/notices.css';
import { bufferDrops } from './panels/files/early-drop';
import { setProgressLoader } from './state/learner/progress-file';
import { setSubmissionLoader } from './panels/files/own-submission';
import { setDebuggerLoader } from './panels/programs';
import { embedded } from './state/browser/storage';
import { setActivityLoader } from './state/learner/learning';
import { setTaskEditorLoader } from './state/places/puzzles';
import { importOrNotify } from './state/browser/parts';
import { watchForTranslation } from './ui/translation/watch';

setActivityLoader(() => import('./lessons/state/addresses'));
setDebuggerLoader(() => import('../debugger/page'));
setTaskEditorLoader(() => import('./teach/question-editor/open'));
setProgressLoader(() => import('./lessons/progress-file/on-page'));
setSubmissionLoader(() => import('./lessons/assignment/continue-submission'));

function showPage(root: HTMLElement): void {
  openPage();
  watchForTranslation();

  if (embedded) void importOrNotify(() => import('./embed/embed')).then((part) => part?.show(root));
  else {
    bufferKeys();
    bufferDrops();
    render(<App />, root);
  }
}

// Without WebAssembly, `cannot-start.ts` names the cause instead.
const root = document.getElementById('app');
if (root && typeof WebAssembly !== 'undefined') showPage(root);
