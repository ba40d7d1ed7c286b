/** Records a time range of the run as a film: draws the stage frame by frame, and the browser encodes it. */
import { ask, frame, pause } from '../state/run/run';
import { goTo } from '../state/run/moment';
import { DropMarks } from '../stage/painter/drop-marks';
import { StageDrawing } from '../stage/export/stage-file';
import { download, imageOf } from '../ui/download';
import { fileOf, nameOf, stageOnPage, withTypeface } from './picture';
import { momentsOf, RATE, type Span } from './span';
import { ExportError, type Pace } from './work';

/** Max film width in pixels, unless the stage is wider. */
const WIDTH = 1280;

/** Min time per frame in ms, so that the encoder sees it: Firefox captures only at the next screen refresh. */
const MIN_FRAME_MS = 20;

/** In order of preference. */
const TYPES = ['video/webm;codecs=vp9', 'video/webm;codecs=vp8', 'video/webm', 'video/mp4'];

/** The best video type that this browser can record, if any. */
export function filmType(): string | undefined {
  if (typeof MediaRecorder === 'undefined') return undefined;
  return TYPES.find((type) => MediaRecorder.isTypeSupported(type));
}

/** Saves the film and returns its file name. The run plays through the range, then returns to where it was. */
export async function saveFilm(span: Span, pace: Pace): Promise<string | ExportError> {
  const [type, stage, here] = [filmType(), stageOnPage(), frame.peek()];
  if (type === undefined)
    return new ExportError('This browser cannot record video: it does not support MediaRecorder.');
  if (!stage || !here) return new ExportError('There is no run on the stage now.');
  pause();
  const scene = new StageDrawing(stage.size, stage.palette);
  const film = new Film(type);
  try {
    await shoot(span, pace, scene, film);
  } finally {
    scene.end();
    await goBack(here);
  }
  const data = await film.end();
  if (pace.stop.aborted) return new ExportError('The export was stopped.');
  const name = fileOf(type.startsWith('video/webm') ? 'stage.webm' : 'stage.mp4');
  download(name, type, data);
  return name;
}

async function shoot(span: Span, pace: Pace, scene: StageDrawing, film: Film): Promise<void> {
  const moments = momentsOf(span);
  const drops = new DropMarks();
  await goTo(span.from);
  for (const [i, moment] of moments.entries()) {
    await advanceTo(moment, pace.stop);
    const now = frame.peek();
    if (pace.stop.aborted || !now) return;
    const time = (i * 1000) / RATE;
    drops.absorb(now.dropped, now.now, time);
    const picture = scene.draw(now, nameOf(now), {
      crossesOf: (moment) => drops.crosses(moment, time),
    });
    await film.add(await imageOf(withTypeface(picture)), picture);
    pace.at((i + 1) / moments.length);
  }
}

/** A slow advance may stop early, so repeat it. Past the end of the run it makes no progress. */
async function advanceTo(moment: number, stop: AbortSignal): Promise<void> {
  for (let before = -1; (frame.peek()?.now ?? moment) < moment && !stop.aborted;) {
    const now = frame.peek()!.now;
    if (now === before) return;
    before = now;
    await ask({ type: 'advance', to: moment });
  }
}

/** Returns to the same time and, among simultaneous events, to the same event. */
async function goBack({ now, counters }: NonNullable<typeof frame.value>): Promise<void> {
  await goTo(now);
  if ((frame.peek()?.counters.processed ?? 0) > counters.processed) {
    await ask({ type: 'go', processed: counters.processed });
  }
}

/** Captures the canvas. The standard puts `requestFrame` on the track, Firefox on the stream. */
type Camera = Pick<CanvasCaptureMediaStreamTrack, 'requestFrame'>;

const takesPictures = (one: object): one is Camera => 'requestFrame' in one;

/** Encodes frames one by one. The encoder follows the wall clock, so it is paused while a frame is drawn. */
class Film {
  readonly #canvas = document.createElement('canvas');
  readonly #type: string;
  readonly #parts: Blob[] = [];
  #recorder: MediaRecorder | null = null;
  #camera: Camera | undefined;
  #begun = Promise.resolve();
  #ended = Promise.resolve();
  /** The frames so far, and the unpaused time in real ms. */
  #pictures = 0;
  #length = 0;

  constructor(type: string) {
    this.#type = type;
  }

  async add(image: HTMLImageElement, size: { width: number; height: number }): Promise<void> {
    const recorder = this.#recorder ?? this.#begin(size);
    const { width, height } = this.#canvas;
    this.#canvas.getContext('2d', { alpha: false })!.drawImage(image, 0, 0, width, height);
    const begun = performance.now();
    if (recorder.state === 'paused') recorder.resume();
    this.#camera?.requestFrame();
    // If a frame took too long, the next ones make up for it.
    this.#pictures += 1;
    const left = (this.#pictures * 1000) / RATE - this.#length;
    await Promise.all([
      // Firefox starts recording at the first frame, and drops frames that come before it has started.
      this.#begun,
      new Promise((next) => setTimeout(next, Math.max(MIN_FRAME_MS, left))),
    ]);
    recorder.pause();
    this.#length += performance.now() - begun;
  }

  async end(): Promise<Blob> {
    this.#recorder?.stop();
    await this.#ended;
    return new Blob(this.#parts, { type: this.#type });
  }

  #begin({ width, height }: { width: number; height: number }): MediaRecorder {
    const scale = Math.max(1, Math.min(2, WIDTH / width));
    // Chroma subsampling needs even dimensions.
    const even = (length: number) => 2 * Math.round((length * scale) / 2);
    Object.assign(this.#canvas, { width: even(width), height: even(height) });
    this.#canvas.getContext('2d', { alpha: false });
    const stream = this.#canvas.captureStream(0);
    const cameras: object[] = [stream, ...stream.getVideoTracks()];
    this.#camera = cameras.find(takesPictures);
    const recorder = new MediaRecorder(stream, { mimeType: this.#type, videoBitsPerSecond: 4_000_000 });
    recorder.ondataavailable = ({ data }) => this.#parts.push(data);
    this.#begun = new Promise((resolve) => (recorder.onstart = () => resolve()));
    this.#ended = new Promise((resolve) => (recorder.onstop = () => resolve()));
    recorder.start();
    return (this.#recorder = recorder);
  }
}
