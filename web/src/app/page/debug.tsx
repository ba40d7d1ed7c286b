/** Debug: asks what the user has, and gives the next step for it. */
import { openDropped } from '../../panels/files/drop-area';
import { pickFile } from '../../panels/gallery/scenario-list';
import { Card, CardGroup, Intro } from '../../site/cards';
import { DESTINATIONS } from '../../site/destinations';
import { closeDialog } from '../../ui/dialogs';
import { DropHere } from '../../ui/drop-here';
import { manualAddress } from '../../ui/manual-topics';

const CHOICES = [
  { to: DESTINATIONS.program, action: 'Open your program' },
  { to: DESTINATIONS.go, action: 'Get the command' },
  { to: DESTINATIONS.logs, action: 'Read your logs' },
];

const EXAMPLES = [
  DESTINATIONS.write,
  {
    title: 'Test a cluster in Rust',
    summary: 'Script faults and requests, and run them with cargo test or wasm-pack test.',
    address: manualAddress('rust'),
  },
  {
    title: 'Test your own program',
    summary: 'Build a lock or a counter on the store in Rust, and see its race on this page.',
    address: manualAddress('ownProgram'),
  },
  {
    title: 'Debug a sample program',
    summary: 'A tutorial that goes from a failing test to the line that causes it.',
    address: manualAddress('debug'),
  },
  {
    title: 'Fix a flaky Go test',
    summary: 'A tutorial that makes a rare failure repeat, and explains it.',
    address: 'manual/go-tutorial.html',
  },
  DESTINATIONS.cs3700Tests,
];

function openOnStage(transfer: DataTransfer): void {
  closeDialog();
  void openDropped(transfer);
}

function chooseHistory(): void {
  closeDialog();
  pickFile();
}

export function Debug() {
  return (
    <DropHere take={openOnStage}>
      <Intro title="What do you have?">
        Choose one, or drop your files here. Your code and your logs never leave your machine.
      </Intro>
      <div class="site-cards site-choices">
        {CHOICES.map(({ to, action }) => (
          <Card key={action} to={to}>
            <span class="link-button primary">{action}</span>
          </Card>
        ))}
        <div class="site-card">
          <strong>A history</strong>
          <span class="site-card-summary">
            Check whether what your clients saw is linearizable, from{' '}
            <a href={manualAddress('history')}>JSON or a Jepsen history</a>.
          </span>
          <span class="site-card-end">
            <button class="primary" onClick={chooseHistory}>
              Choose a file…
            </button>
          </span>
        </div>
      </div>
      <CardGroup title="Nothing to debug yet?">
        {EXAMPLES.map((to) => (
          <Card key={to.address} to={to} />
        ))}
      </CardGroup>
    </DropHere>
  );
}
