/** The cause of a failed milestone, a failed test or a lost tier, with links into the editor. */
import type { CheckProblem } from '../../grading/check/problem';
import { ReportView, Source } from '../../panels/report/report-view';
import { MomentLink, type GoTo } from '../../panels/report/moment-link';
import { PlaceLink } from '../walk/place';

export function Problem({ problem, onGoTo }: { problem: CheckProblem; onGoTo?: GoTo }) {
  if (problem.bug && onGoTo)
    return (
      <div class="finding">
        <ReportView
          report={problem.bug}
          linkTo={(place) => <PlaceLink place={place} alone />}
          onGoTo={onGoTo}
        />
      </div>
    );

  const { text, excerpt, more = [], details } = problem;
  const excerpts = excerpt ? [excerpt, ...more] : [];

  return (
    <div class="bug-report">
      <p>
        {text} <MomentLink at={problem.at} onGoTo={onGoTo} />
      </p>
      {excerpts.map((one, nth) => (
        <Source
          key={nth}
          excerpt={one}
          linkTo={(place) => <PlaceLink place={place} alone />}
          onGoTo={onGoTo}
        />
      ))}
      {details.length > 0 && (
        <ul class="bug-facts">
          {details.map((detail, nth) => (
            <li key={nth}>
              {detail.text} <MomentLink at={detail.at} onGoTo={onGoTo} />{' '}
              {detail.excerpt && <PlaceLink place={detail.excerpt.place} alone />}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
