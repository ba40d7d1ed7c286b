/** The options of "Find bugs". */
import { OFFERED_FAULTS } from '../../grading/found-schedule';
import { FAULTS } from '../../../src/grading/step-checks';
import { protocolOf } from '../../protocols/protocols';
import { Choices } from '../../../src/search/search-panel';
import { plural } from '../../../src/ui/format';
import { Select } from '../../../src/ui/select';
import { draft } from '../draft';
import { Whole } from '../whole';
import {
  chooseFaults,
  choosePart,
  chooseScheduleCount,
  faults,
  likeTest,
  mimicTest,
  part,
  seeds,
} from './search';

/** What the next search will try, for when the options are folded away. */
export function summaryOfOptions(): string {
  const [{ parts, choosesFaults }, test] = [protocolOf(draft.value), likeTest()];
  const schedules = plural(seeds.value, 'schedule');
  if (test) return `${schedules} like ${test}`;
  if (parts.some(([one]) => one === part.value)) return `${schedules}, up to part ${part.value}`;
  const tried = faults.value.length;
  const isUsual = tried === FAULTS.length && !faults.value.includes('pauses');
  return choosesFaults && !isUsual
    ? `${schedules}, ${tried} of ${OFFERED_FAULTS.length} fault types`
    : schedules;
}

export function SearchOptions() {
  const [{ parts, choosesFaults, likeTests = [] }, test] = [protocolOf(draft.value), likeTest()];
  return (
    <div class="search-options" id="search-options">
      <Whole label="Schedules" value={seeds.value} min={1} max={100_000} set={chooseScheduleCount} />
      {likeTests.length > 0 ? (
        <Select
          label="Mimic a test"
          value={test}
          options={[['', 'None: try everything'], ...likeTests.map((name): [string, string] => [name, name])]}
          set={mimicTest}
        />
      ) : null}
      {parts.length > 0 && !test ? (
        <Select
          label="Parts"
          value={part.value}
          options={[['', 'All implemented parts'], ...parts]}
          set={choosePart}
        />
      ) : null}
      {choosesFaults && !test ? (
        <div class="search-faults">
          <span aria-hidden="true">Faults to inject</span>
          <Choices label="Faults to inject" all={OFFERED_FAULTS} chosen={faults.value} set={chooseFaults} />
        </div>
      ) : null}
      {test ? (
        <p class="quiet-text">
          The search uses the cluster, faults and load of {test}. It does not run that test.
        </p>
      ) : null}
    </div>
  );
}
