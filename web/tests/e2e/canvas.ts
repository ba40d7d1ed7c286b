/** Reads what the stage's canvas really draws. */
import type { Person } from '../person';

interface DrawnText {
  text: string;
  /** In px on the screen. */
  size: number;
}

type Recording = typeof globalThis & { drawnTexts: Map<string, DrawnText> };

/** Runs in the page. Without this method the page draws by itself, where a test can watch it. */
function recordTexts(): void {
  Reflect.deleteProperty(HTMLCanvasElement.prototype, 'transferControlToOffscreen');
  const texts = ((globalThis as Recording).drawnTexts = new Map());

  for (const { prototype } of [CanvasRenderingContext2D, OffscreenCanvasRenderingContext2D]) {
    prototype.fillText = new Proxy(prototype.fillText, {
      apply(fillText, context: CanvasRenderingContext2D, given: [string, number, number]) {
        const { a, b } = context.getTransform();
        const size = (Number(/([\d.]+)px/.exec(context.font)![1]) * Math.hypot(a, b)) / devicePixelRatio;
        texts.set(`${given[0]} ${size}`, { text: given[0], size });
        fillText.apply(context, given);
      },
    });
  }
}

/** Options for `visit`. */
export const WITH_CANVAS = { before: (page: Person['page']) => page.addInitScript(recordTexts) };

/** The texts drawn since `forgetsTexts`. */
export const drawnTexts = ({ page }: Person): Promise<DrawnText[]> =>
  page.evaluate(() => [...(globalThis as Recording).drawnTexts.values()]);

export const drawnWords = async (she: Person): Promise<string[]> =>
  (await drawnTexts(she)).map(({ text }) => text);

export const forgetsTexts = ({ page }: Person): Promise<void> =>
  page.evaluate(() => (globalThis as Recording).drawnTexts.clear());

/** All texts of the stage as it stands: those of its canvas, its labels and its sentence. */
export async function textsOnStage(she: Person): Promise<DrawnText[]> {
  // Another theme makes the canvas draw everything again.
  await forgetsTexts(she);
  const isDark = await she.page.evaluate(() => matchMedia('(prefers-color-scheme: dark)').matches);
  await she.page.emulateMedia({ colorScheme: isDark ? 'light' : 'dark' });
  await she.seesPictures(4);

  const written = await she.page
    .locator(':is(.scene text, .say p, .say p *, .leader-status):visible')
    .evaluateAll((all) =>
      all.map((one) => {
        const matrix = one instanceof SVGTextElement ? one.getScreenCTM() : null;
        const size = parseFloat(getComputedStyle(one).fontSize) * (matrix?.a ?? one.currentCSSZoom);
        return { text: one.textContent, size };
      }),
    );
  return [...(await drawnTexts(she)), ...written];
}

/** Allows for rounding in the transforms. */
export const textsUnder = async (she: Person, floor: number): Promise<DrawnText[]> =>
  (await textsOnStage(she)).filter(({ text, size }) => text !== '' && size < floor - 0.01);
