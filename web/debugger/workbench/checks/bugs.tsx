/** The tab "Bugs": the button that searches, the list of bugs with their verdicts, and the report of the open one. */
import { signal } from '@preact/signals';
import { addStyles } from '../../../src/add-styles';
import { foundIn, type FoundSchedule } from '../../grading/found-schedule';
import { ALSO_AT, blamedPlace } from '../../grading/report';
import { showBottomPanel } from '../../../src/panels/layout/open-panels';
import { protocolOf } from '../../protocols/protocols';
import { SaveAndShare, SavedTests, Notes, Outcome, Progress } from '../../../src/search/search-panel';
import { Badge } from '../../../src/search/badge';
import { goTo } from '../../../src/state/run/moment';
import { plural } from '../../../src/ui/format';
import { Icon } from '../../../src/ui/icons';
import { draft } from '../draft';
import { onStage, starting } from '../running';
import { Clues } from '../walk/clues';
import { PlaceLink } from '../walk/place';
import { lookOf } from '../frame/main-action';
import { showTab, tab } from '../panes';
import { BugReport } from './bug-report';
import css from './bugs.css?inline';
import { areAllFixed, isSameBug, knownBugs, statusOfBug, type KnownBug } from './known-bugs';
import { codeOf, isOfThisCode, isOnStage, searchPanel, version } from './panel';
import { checkBugs, isChecking, obstacle } from './recheck';
import { findInProgram, keepOpenBug } from './search';
import { SearchOptions, summaryOfOptions } from './search-options';

addStyles(css);

const showsOptions = signal(false);

const isStep = (): boolean => draft.value?.step !== undefined;
const isSearching = (): boolean => searchPanel.progress.value !== null;
const currentObstacle = () => (obstacle.value?.version === version.value ? obstacle.value : null);

export function Bugs() {
  const [bugs, open] = [knownBugs.value, searchPanel.found.value];
  const hasOutcome = searchPanel.outcome.value?.version === draft.value?.files;
  return (
    <div class="bugs">
      {isStep() ? null : <SearchBar />}
      <div class="bench-page">
        {showsOptions.value && !isStep() ? <SearchOptions /> : null}
        {isStep() ? null : <Outcome panel={searchPanel} />}
        {bugs.length === 0 && open === null && (isStep() || !hasOutcome) ? <NoBugsYet /> : null}
        <CheckResult />
        {bugs.length > 0 ? <BugList bugs={bugs} /> : null}
        {open ? <OpenBug found={open} /> : null}
        {isStep() ? null : <Notes panel={searchPanel} folded={bugs.length > 0} />}
        <SavedTests panel={searchPanel} />
      </div>
    </div>
  );
}

function SearchBar() {
  const start = (): void => {
    showsOptions.value = false;
    void findInProgram();
  };
  return (
    <div class="bench-row search-start search-bar">
      <button
        class={isSearching() ? '' : 'primary'}
        onClick={() => (isSearching() ? searchPanel.cancel() : start())}
      >
        {isSearching() ? 'Cancel' : knownBugs.value.length > 0 ? 'Search again' : 'Find bugs'}
      </button>
      {isSearching() ? (
        <Progress panel={searchPanel} />
      ) : (
        <>
          <span>{summaryOfOptions()}</span>
          <button
            class="quiet"
            aria-expanded={showsOptions.value}
            onClick={({ currentTarget }) => {
              showsOptions.value = !showsOptions.value;
              currentTarget.closest('.bugs')!.querySelector('.bench-page')!.scrollTop = 0;
            }}
          >
            Search options <Icon name={showsOptions.value ? 'up' : 'down'} size={12} />
          </button>
        </>
      )}
    </div>
  );
}

function NoBugsYet() {
  return (
    <div class="no-bugs">
      <b>{isSearching() ? 'No bugs so far' : isStep() ? 'No known bugs' : 'Not searched yet'}</b>
      <p>
        {isStep() ? 'Check' : 'The search'} runs your code under crashes, partitions and delayed messages.
        Each bug appears here with its line and a short schedule that reproduces it, and is rechecked after
        every edit.
      </p>
    </div>
  );
}

function CheckResult() {
  const [hindrance, { length }] = [currentObstacle(), knownBugs.value];
  if (hindrance)
    return (
      <div class="search-outcome fails" role="status">
        <Icon name="warn" />
        <div>
          <b>{hindrance.text}</b>
          {hindrance.place ? (
            <p>
              <PlaceLink place={hindrance.place} quotes />
            </p>
          ) : null}
        </div>
      </div>
    );
  return areAllFixed.value ? (
    <div class="search-outcome passes" role="status">
      <Icon name="ok" />
      <div>
        <b>
          {length === 1
            ? 'The known bug is fixed.'
            : `${length === 2 ? 'Both' : `All ${length}`} known bugs are fixed.`}
        </b>
        <p>
          Only {length === 1 ? 'its schedule' : 'their schedules'} ran, and a timing change alone can hide a
          bug. {isStep() ? 'Press Check to try all schedules.' : 'Search again to try new ones.'}
        </p>
      </div>
    </div>
  ) : null;
}

function BadgeOf({ bug }: { bug: KnownBug }) {
  const status = statusOfBug(bug);
  if (status === 'found') return <Badge kind={bug.isNew ? 'new' : 'fails'} />;
  return <Badge kind={status === 'unchecked' && isChecking.value ? 'checking' : status} />;
}

function countOf(bugs: readonly KnownBug[]): string {
  const fixed = bugs.filter((bug) => statusOfBug(bug) === 'fixed').length;
  return `${plural(bugs.length, 'bug')}${isSearching() ? ' so far' : ''}${fixed > 0 ? `, ${fixed} fixed` : ''}`;
}

/** The function of a bug, and its consequence. */
function summaryOf({ found: { fault, harm }, otherPlaces = [] }: KnownBug): string {
  const functions = [blamedPlace(fault), ...otherPlaces].flatMap((place) => place?.function ?? []);
  const where = functions.length > 0 && `in ${functions.join(' and ')}`;
  return [where, harm && `followed by “${harm.name}”`].filter(Boolean).join(', ');
}

function open(found: FoundSchedule): void {
  keepOpenBug();
  showTab('Bugs');
  void searchPanel.show(found);
}

function BugList({ bugs }: { bugs: readonly KnownBug[] }) {
  const isUndecided = bugs.some((bug) => ['unchecked', 'not-known'].includes(statusOfBug(bug)));
  return (
    <section class="bug-list" aria-label="Bugs">
      <div class="bench-row">
        <h3 aria-live="polite">
          {countOf(bugs)} {bugs.length > 1 ? <small>most likely first</small> : null}
        </h3>
        {isUndecided && !isChecking.value && !isSearching() ? (
          <button class="go" onClick={() => void checkBugs()}>
            Check again
          </button>
        ) : null}
      </div>
      <ol>
        {bugs.map((bug, nth) => (
          <li key={nth}>
            <button aria-current={bug.found === searchPanel.found.value} onClick={() => open(bug.found)}>
              <span class="bug-number" aria-hidden="true">
                {nth + 1}
              </span>
              <span class="bug-name">
                <b>{bug.found.fault.name}</b>{' '}
                <small>{bug.isShrunk ? summaryOf(bug) : 'not shrunk yet'}</small>
                {bug.isShrunk && bug.trigger ? <small class="bug-trigger"> {bug.trigger.text}</small> : null}
              </span>{' '}
              <BadgeOf bug={bug} />
            </button>
            {statusOfBug(bug) === 'not-known' && bug.check?.verdict === 'not-known' ? (
              <p>{bug.check.why}</p>
            ) : null}
          </li>
        ))}
      </ol>
    </section>
  );
}

function remarkOn(found: FoundSchedule, bug: KnownBug | undefined): string | null {
  const ofDraft = draft.value && foundIn(draft.value);
  const isLoaded = ofDraft !== null && isSameBug(ofDraft, found);
  const waitsForRun = isLoaded && onStage.value === null && !starting.value;
  const replay = waitsForRun ? 'Press Run to replay it on the stage.' : '';

  if (isOfThisCode(found)) return waitsForRun ? `This report is from an earlier run. ${replay}` : null;
  if (bug && statusOfBug(bug) === 'fixed') return 'This report is about your code before the fix.';
  if (codeOf.has(found)) return 'This report is about your code before your last change.';
  return `This report is from an earlier run, possibly of different code. ${replay}`;
}

/**
 * The step in which a rule broke, while its run is on the stage. A stale read is only seen when its answer arrives, and a
 * stall has no one step.
 */
function stepOf(found: FoundSchedule) {
  const { rule, replica, at } = found.fault;
  const hasStep = rule && rule !== 'ReadFresh' && rule !== 'Progress';
  return hasStep && replica && isOnStage(found) ? { member: replica, at } : undefined;
}

function OpenBug({ found }: { found: FoundSchedule }) {
  const bug = knownBugs.value.find((one) => one.found === found);
  const remark = remarkOn(found, bug);
  const onItsRun = (then: () => unknown): void => void searchPanel.onStage(found, then);
  return (
    <section
      class="finding open-bug"
      aria-label="Report"
      data-outdated={codeOf.has(found) && !isOfThisCode(found)}
      onPointerDown={keepOpenBug}
      onFocusIn={keepOpenBug}
    >
      <div class="bench-row">
        <h3>{found.fault.name}</h3>
        <button class="go" onClick={() => onItsRun(() => showBottomPanel('diagram'))}>
          Show in the diagram
        </button>
      </div>
      {remark === null ? null : <p class="bug-remark">{remark}</p>}
      <BugReport
        found={found}
        files={codeOf.get(found)?.files}
        later={bug?.later}
        step={stepOf(found)}
        onGoTo={(at) => onItsRun(() => goTo(at))}
      >
        {protocolOf(found).canWalk && isOnStage(found) ? <Clues finding={found.fault} /> : null}
      </BugReport>
      {bug?.otherPlaces?.map((place, nth) => (
        <p key={nth}>
          {ALSO_AT} <PlaceLink place={place} />
        </p>
      ))}
      <SaveAndShare panel={searchPanel} found={found} />
    </section>
  );
}

/** The verdicts in one row, for the other tabs: people read them while editing. */
export function BugStrip() {
  const [bugs, hindrance] = [knownBugs.value, currentObstacle()];
  // Until the first edit, a step's status line says all of this, and the editor needs the room.
  const isSaid = isStep() && bugs.every((bug) => statusOfBug(bug) === 'found');
  if (bugs.length === 0 || tab.value === 'Bugs' || isSaid) return null;
  return (
    <section class="bug-strip" aria-label="Known bugs">
      {hindrance ? (
        <p class="fails" role="status">
          {hindrance.text}
        </p>
      ) : (
        <ul aria-live="polite">
          {bugs.map((bug, nth) => (
            <li key={nth}>
              <button class="quiet" title="Open its report" onClick={() => open(bug.found)}>
                {bug.found.fault.name} <BadgeOf bug={bug} />
              </button>
            </li>
          ))}
        </ul>
      )}
      {areAllFixed.value && !isStep() ? (
        <button class={lookOf('search')} onClick={() => void findInProgram()}>
          Search again
        </button>
      ) : null}
    </section>
  );
}
