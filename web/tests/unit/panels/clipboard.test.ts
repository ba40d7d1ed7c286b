import { beforeEach, expect, test, vi } from 'vitest';
import { copied } from '../../../src/ui/clipboard';

/** What all browsers support: an item takes the text as a promise, and writing waits for it. */
class ClipboardItem {
  readonly texts: Record<string, Promise<Blob>>;

  constructor(texts: Record<string, Promise<Blob>>) {
    this.texts = texts;
  }
}

beforeEach(() => {
  vi.stubGlobal('ClipboardItem', ClipboardItem);
});

function clipboard(allows: { write?: () => boolean; writeText?: () => boolean }) {
  const held: string[] = [];
  const put = async (isAllowed: (() => boolean) | undefined, text: () => Promise<string>) => {
    if (isAllowed?.() !== true) throw new Error('NotAllowedError');
    held.push(await text());
  };
  vi.stubGlobal('navigator', {
    clipboard: {
      write: ([item]: ClipboardItem[]) =>
        put(allows.write, async () => (await item!.texts['text/plain']!).text()),
      writeText: (text: string) => put(allows.writeText, () => Promise.resolve(text)),
    },
  });
  return held;
}

test('copying starts within the key press, even if the text comes later', async () => {
  let isPressed = true;
  const held = clipboard({ write: () => isPressed, writeText: () => isPressed });
  let make: (text: string) => void = () => undefined;
  const copying = copied(new Promise((made) => (make = made)));
  isPressed = false;
  make('the link');
  expect(await copying).toBe(true);
  expect(held).toEqual(['the link']);
});

test('without ClipboardItem it writes the text directly, and reports if both fail', async () => {
  vi.stubGlobal('ClipboardItem', undefined);
  const held = clipboard({ writeText: () => true });
  expect(await copied(Promise.resolve('the link'))).toBe(true);
  expect(held).toEqual(['the link']);
  clipboard({});
  expect(await copied(Promise.resolve('the link'))).toBe(false);
  // As on a page that is not a secure context.
  vi.stubGlobal('navigator', {});
  expect(await copied(Promise.resolve('the link'))).toBe(false);
});

test('the clipboard is unchanged if there turns out to be nothing to copy', async () => {
  const held = clipboard({ write: () => true, writeText: () => true });
  expect(await copied(Promise.resolve(null))).toBe(false);
  expect(held).toEqual([]);
});
