/** The report of a bug that the search found, with links into the editor. */
import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { loadCoreOnPage } from '../../core/on-page';
import type { FindingReport } from '../../core/pkg/raft_debugger.js';
import type { SourceLocation } from '../../../src/engine/playback/events';
import type { Origin } from '../../../src/engine/playback/origins';
import type { FoundSchedule } from '../../grading/found-schedule';
import { fullReportOf } from '../../grading/full-report';
import { ReportView } from '../../panels/report/report-view';
import { PlaceLink } from '../walk/place';

const hasCore = signal(false);

interface Props {
  found: FoundSchedule;
  /** The code in which the bug was found, if that is known. */
  files?: Record<string, string> | undefined;
  /** The findings that came after this bug in any schedule. */
  later?: FindingReport[] | undefined;
  /** The step of the run on the stage in which the rule broke, for a walk through its lines. */
  step?: Origin['step'] | undefined;
  /** Shows this moment of the run, in µs. */
  onGoTo(at: number): void;
  /** Stands in for the source if the bug has no line. */
  children?: ComponentChildren;
}

export function BugReport({ found, files, later = [], step, onGoTo, children }: Props) {
  const isLoaded = hasCore.value;
  if (!isLoaded)
    loadCoreOnPage().then(
      () => (hasCore.value = true),
      () => null,
    );
  const report = useMemo(() => (isLoaded ? fullReportOf(found, files) : null), [found, files, isLoaded]);
  if (report === null) return <p class="bug-headline">{found.fault.text}</p>;
  const own = found.fault.place;
  const isOwn = ({ file, line }: SourceLocation): boolean => file === own?.file && line === own.line;
  const linkTo = (place: SourceLocation) => (
    <PlaceLink place={place} step={isOwn(place) ? step : undefined} />
  );
  const shown = found.checks?.length ? { ...report, manual: 'steps.html' } : report;
  return (
    <ReportView report={shown} later={later} linkTo={linkTo} onGoTo={onGoTo}>
      {children}
    </ReportView>
  );
}
