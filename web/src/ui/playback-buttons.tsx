/** The playback buttons of the playground, the figures and the levels. Each page loads `playback-buttons.css` itself. */
import type { ComponentChildren } from 'preact';
import { Icon, type IconName } from './icons';

interface Action {
  label: string;
  /** The tooltip, if it says more than the label. */
  title?: string;
  press: () => void;
}

interface Props {
  isPlaying: boolean;
  /** False where another button is the main one. */
  isPrimary?: boolean;
  toggle: Action;
  back: Action;
  forward: Action;
  /** Buttons that come before Play. */
  children?: ComponentChildren;
}

export function PlaybackButtons({ isPlaying, isPrimary = true, toggle, back, forward, children }: Props) {
  return (
    <div class="buttons">
      {children}
      <button
        type="button"
        class={isPrimary ? 'primary play' : 'play'}
        title={toggle.title}
        onClick={toggle.press}
      >
        <Icon name={isPlaying ? 'pause' : 'play'} />
        <span>{toggle.label}</span>
      </button>
      <IconButton icon="step" pointsBack {...back} />
      <IconButton icon="step" {...forward} />
    </div>
  );
}

export function IconButton({
  icon,
  pointsBack,
  label,
  title = label,
  press,
}: Action & { icon: IconName; pointsBack?: boolean }) {
  return (
    <button
      type="button"
      class={pointsBack ? 'quiet square back' : 'quiet square'}
      aria-label={label}
      title={title}
      onClick={press}
    >
      <Icon name={icon} />
    </button>
  );
}
