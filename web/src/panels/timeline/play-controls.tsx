/** The bottom bar: play, pause, step, clock, speed and time line. */
import { useComputed, type ReadonlySignal } from '@preact/signals';
import {
  frame,
  playback,
  playing,
  speed,
  step,
  still,
  toggle,
  playControls,
  wallClock,
} from '../../state/run/run';
import { notify } from '../../state/browser/notices';
import { SPEEDS, speedName } from '../../state/run/play-controls';
import { count, ms } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { PlaybackButtons } from '../../ui/playback-buttons';
import buttonsCss from '../../ui/playback-buttons.css?inline';
import { changedFrame, slowFrame } from '../../state/run/paced-frame';
import { embedded } from '../../state/browser/storage';
import { stepBack } from '../../state/run/moment';
import { Select } from '../../ui/select';
import { canShowChart, ChartButton, FoldedChart } from './chart/fold';
import { TimeLine, TimeTools } from './line';
import { timeTools } from '../layout/time-tools';
import { isStageEmpty } from '../layout/workbench';
import { addStyles } from '../../add-styles';
import { startOver } from '../settings/start-over';
import { isFirstScreen } from '../page/first-screen';
import css from './play-controls.css?inline';

addStyles(buttonsCss);
addStyles(css);

export function PlayControlsBar({ allowsChart = false }: { allowsChart?: boolean }) {
  const hasChart = allowsChart && canShowChart.value;

  return (
    <footer
      class="play-controls"
      aria-label="Playback controls"
      data-region
      data-hides-steps={isFirstScreen.value}
      data-still={still.value}
      inert={isStageEmpty.value}
      tabIndex={-1}
    >
      {hasChart && <FoldedChart />}
      <Buttons />
      <TimeLine />
      <Clock />
      <Speed />
      {hasChart && <ChartButton />}
      {timeTools.value ? (
        <div class="time-tools">
          <StartOver />
          <TimeTools />
          <Counters />
          <Hash />
        </div>
      ) : null}
    </footer>
  );
}

function StartOver() {
  return (
    <button
      class="quiet square"
      aria-label="Start the run over"
      title="Start the run over, with the same seed and settings (R)"
      onClick={() => void startOver()}
    >
      <Icon name="restart" />
    </button>
  );
}

export function Buttons() {
  const on = playing.value;
  return (
    <PlaybackButtons
      isPlaying={on}
      toggle={{ label: on ? 'Pause' : 'Play', title: on ? 'Pause (Space)' : 'Play (Space)', press: toggle }}
      back={{ label: 'Step back', title: 'Go back one event (,)', press: () => void stepBack() }}
      forward={{ label: 'Step', title: 'Process one event (.)', press: () => void step() }}
    >
      {embedded ? <StartOver /> : null}
    </PlaybackButtons>
  );
}

/** Long times use a smaller font, so that nothing is clipped or moves. */
export function Clock() {
  const now = useComputed(() => {
    const at = slowFrame.value?.now ?? 0;
    return wallClock(at) ?? ms(at);
  });
  const exact = useComputed(() => slowFrame.value?.now ?? 0);
  const isWall = wallClock(0) !== undefined;
  const digits = useComputed(() => Math.max(9, now.value.length)).value;
  return (
    <p class="clock" data-wall={isWall}>
      <span class="unseen">{isWall ? 'Time ' : 'Virtual time '}</span>
      <span class="digits" data-us={exact} style={{ '--digits': digits }}>
        {now}
      </span>{' '}
      {isWall ? null : <small>ms</small>}
    </p>
  );
}

/** The keys + and − reach the steps in between, and the menu then shows that one too. */
const MENU_SPEEDS = [0.01, 0.05, 0.25, 1, 10, 100];

const GUIDED = 'guided';

function Speed() {
  const value = playControls.speedOverride.value ?? speed.value;
  const current = SPEEDS.find((step) => step >= value * 0.9999) ?? value;
  const isGuided = playControls.isGuided.value && !playback.value;

  const offered = SPEEDS.filter((step) => (step === current && !isGuided) || MENU_SPEEDS.includes(step));
  const options = offered.map((step): [string, string] => [String(step), `${speedName(step)}× speed`]);
  if (!playback.value) options.unshift([GUIDED, 'Guided pace']);

  return (
    <Select
      bare
      label="Speed"
      value={isGuided ? GUIDED : String(current)}
      options={options}
      set={(chosen) =>
        chosen === GUIDED ? playControls.chooseGuided() : playControls.choose(Number(chosen))
      }
    />
  );
}

function Counters() {
  const messages = useComputed(() => count(changedFrame.value?.counters.messages ?? 0));
  const processed = useComputed(() => count(changedFrame.value?.counters.processed ?? 0));
  return (
    <dl class="counters">
      <Counter name="Messages" value={messages} />
      <Counter name="Events" value={processed} />
    </dl>
  );
}

function Counter({ name, value }: { name: string; value: ReadonlySignal<string> }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  );
}

function Hash() {
  const short = useComputed(() => (changedFrame.value?.hash ?? '').slice(0, 8) || '–');
  const copy = async (): Promise<void> => {
    const hash = frame.peek()?.hash ?? '';
    try {
      await navigator.clipboard.writeText(hash);
      notify(`Run hash ${hash} copied.`, 'good');
    } catch {
      notify(`Run hash: ${hash}`);
    }
  };
  return (
    <button
      class="hash"
      title="Identifies the run so far: the same scenario, seed and actions give the same hash. Press to copy."
      onClick={() => void copy()}
    >
      <span class="hash-name">Run</span>
      <span class="mono">{short}</span>
    </button>
  );
}
