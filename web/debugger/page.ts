/** What the debugger adds to the page. Each part loads when it is first used. */
import type { DebuggerParts } from '../src/panels/programs';

export const parts: DebuggerParts = {
  programs: () => import('./workbench/open'),
  workbench: () => import('./workbench/frame/workbench'),
  recordedTest: () => import('./panels/recorded-test/open'),
  servedTest: () => import('./panels/recorded-test/served'),
  labReport: () => import('./panels/rust-lab/open'),
  stepForm: () => import('./teach/step-form'),
  codeDetails: () => import('./teach/code-details'),
  codeJudge: () => import('./teach/code-judge'),
};
