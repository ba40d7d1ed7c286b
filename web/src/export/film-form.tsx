/** The form that chooses a film's time range and speed. */
import { useState } from 'preact/hooks';
import { Select } from '../ui/select';
import { frame, settings, speed } from '../state/run/run';
import { SPEEDS, speedName } from '../state/run/play-controls';
import { useId } from '../ui/use-id';
import { filmType, saveFilm } from './recording';
import { lengthOf, seconds, spanOf, type Span } from './span';
import { doing } from './work';

/** By default a film covers this much of what was just watched, in µs of real time. */
const WATCHED = 10_000_000;
/** The latest time in an endless run, in ms. Links have the same limit. */
const UNENDING = 86_400_000;

export function FilmForm({ busy }: { busy: boolean }) {
  const now = frame.peek()?.now ?? 0;
  const watchedAt = nearest(speed.peek());
  const [from, setFrom] = useState(inMs(Math.max(0, Math.round(now - WATCHED * watchedAt))));
  const [to, setTo] = useState(inMs(now));
  const [pace, setPace] = useState(String(watchedAt));
  const read = spanOf(from, to, Number(pace), settings.peek()?.end_ms ?? UNENDING);
  const span = typeof read === 'string' ? null : read;
  const type = filmType();
  return (
    <section aria-label="Video">
      <h3>Video</h3>
      <p>
        Records part of the run as {type?.startsWith('video/mp4') ? 'an MP4' : 'a WebM'} video of the stage.
        The run plays while your browser records it, then returns to this moment.
      </p>
      <form
        class="film"
        onSubmit={(e) => {
          e.preventDefault();
          if (span) void doing('Recording the video', (work) => saveFilm(span, work));
        }}
      >
        <TimeField label="From" text={from} set={setFrom} />
        <TimeField label="To" text={to} set={setTo} />
        <Select
          label="Speed"
          value={pace}
          options={SPEEDS.map((s) => [String(s), `${speedName(s)}×`])}
          set={setPace}
        />
        <button class="primary" disabled={busy || !span || !type}>
          Record
        </button>
      </form>
      <p class={span && type ? 'film-length' : 'wrong'} role="status">
        {type ? lengthOrWrong(read) : 'This browser cannot record video: it does not support MediaRecorder.'}
      </p>
    </section>
  );
}

const lengthOrWrong = (read: Span | string): string =>
  typeof read === 'string' ? read : `The video will be ${seconds(lengthOf(read))} long.`;

function TimeField({ label, text, set }: { label: string; text: string; set(text: string): void }) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <span class="with-unit">
        <input
          id={id}
          type="text"
          inputMode="decimal"
          autoComplete="off"
          value={text}
          onInput={(e) => set(e.currentTarget.value)}
        />
        <span class="unit">ms</span>
      </span>
    </div>
  );
}

const inMs = (us: number): string => String(us / 1000);

const nearest = (of: number): number => SPEEDS.find((step) => step >= of * 0.9999) ?? 1;
