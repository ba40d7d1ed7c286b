/** What the debugger adds to the command line. */
import type { Command } from '../../cli/command';
import type { ProgramResults } from '../../cli/teach/merge';
import { check } from './check/check';
import { outputTested } from './go-test/merge';
import { isFolderResult } from './go-test/read';
import { test } from './go-test/test';
import { open } from './go/open';
import { grade } from './grade/grade';
import { isSearched, outputSearched } from './search/merge';
import { search } from './search/search';
import { show } from './show/show';

export { wholeProjects } from './project/project';

export const programCommands: Command[] = [check, test, show, search, grade, open];

export const programResults: ProgramResults = {
  isSearched,
  outputSearched,
  isTested: isFolderResult,
  outputTested,
};
