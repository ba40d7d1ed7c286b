/** What `search` does differently for Python and JavaScript programs of CS 3700. */
import { basicsSetup } from '../../grading/check/cs3700';
import { NO_RESTARTS, OFFERED_FAULTS, type FaultKind } from '../../grading/found-schedule';
import { FAULTS } from '../../../src/grading/step-checks';
import { planFor } from '../../grading/search-program';
import { CS3700 } from '../../protocols/cs3700/descriptor';
import { readProgram } from '../programs/read-program';
import type { ProgramKind } from '../search/kind';
import { foldersAround, pathOf } from '../../../cli/paths';
import { Failure } from '../../../cli/status';
import { limit } from './check';
import { rememberCs3700Failure } from './show';

export const CS3700_SEARCH: ProgramKind = {
  title: 'CS 3700, Python or JavaScript',
  options: ['faults', 'among-ours', 'unput-keys'],
  protocol: CS3700,
  secondsPerRun: 300,
  codeAt: (path, { main }) => Promise.resolve(pathOf(main, foldersAround(path, main), path)),
  read: (path) => readProgram([path], 'search'),
  plan(values, seeds, savedSchedule, variables) {
    const chosen = values.faults?.split(',').map((one) => one.trim()) as FaultKind[] | undefined;
    const unknown = chosen?.find((one) => !OFFERED_FAULTS.includes(one));
    if (unknown !== undefined)
      throw new Failure(`--faults has "${unknown}": choose from ${OFFERED_FAULTS.join(', ')}`);
    if (savedSchedule) return planFor(savedSchedule.found, variables);
    return CS3700.plan({
      ...{ faults: chosen ?? FAULTS, probes: !chosen, seeds, variables },
      ...{ amongOurs: values['among-ours'] === true, unputKeys: values['unput-keys'] === true },
    });
  },
  notes: ({ faults, rulesOff }, plan) => [
    ...(faults.length < plan.faults.length ? [`${NO_RESTARTS} --faults restarts forces them.`] : []),
    ...(rulesOff.length > 0 && plan.protocol.name === 'course' && !plan.protocol.amongOurs
      ? ['To specify a variable: --variables term=NAME,log=NAME']
      : []),
  ],
  basics: (program, thread) => thread.call('milestones', [basicsSetup(program), 0], { limit }),
  remember: rememberCs3700Failure,
  fixedStandsAlone: true,
};
