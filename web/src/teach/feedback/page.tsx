/** One student's feedback as an HTML file that needs no script and no network. It names no other student. */
import { render } from 'preact';
import type { Feedback } from '../../grading/feedback/blocks';
import { Blocks } from './blocks';
import css from './page.css?inline';

const HEAD = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>Feedback</title>
<style>${css}</style>
`;

export function feedbackPage({ heading, outcome, blocks, tasks }: Feedback): string {
  // The DOM escapes whatever the student wrote.
  const main = document.createElement('main');
  render(
    <>
      <h1>
        {heading} <span>{outcome}</span>
      </h1>
      <Blocks of={blocks} />
      {tasks.map((task, nth) => (
        <section key={nth}>
          <h2>
            {task.heading} <span>{task.outcome}</span>
          </h2>
          <Blocks of={task.blocks} />
        </section>
      ))}
    </>,
    main,
  );
  const html = main.outerHTML;
  render(null, main);
  return `${HEAD}${html}\n`;
}
