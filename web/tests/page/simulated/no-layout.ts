/**
 * Stubs for styles, layout and painting: every element has the same size, and a canvas ignores drawing.
 * Popovers and modal dialogs, which happy-dom lacks, are tracked as attributes.
 */
import { Document, HTMLCanvasElement, HTMLDialogElement, HTMLElement } from 'happy-dom';

const SIZE = { clientWidth: 900, clientHeight: 520, offsetWidth: 900, offsetHeight: 520 };

const BLOCKS =
  /^(div|p|h\d|li|[uod]l|d[dt]|t[rdh]|table|section|header|footer|form|details|summary|br|pre|option)$/;

export const isBlock = (element: { localName: string }): boolean => BLOCKS.test(element.localName);

/** Considers only HTML. An element hidden only by CSS counts as visible. */
export function isHidden(element: Element): boolean {
  for (let at: Element | null = element; at; at = at.parentElement) if (hidesItself(at)) return true;
  return false;
}

export function hidesItself(element: Element): boolean {
  const parent = element.parentElement;
  if (parent?.localName === 'details' && !parent.hasAttribute('open')) return element.localName !== 'summary';
  if (element.localName === 'dialog') return !element.hasAttribute('open');
  if (element.hasAttribute('popover')) return !element.hasAttribute('popover-open');
  return element.hasAttribute('hidden');
}

export const styleOf = () => {
  const style: Record<string, string> = { display: 'block', color: '', fontFamily: '', fontSize: '12px' };
  return { ...style, getPropertyValue: (name: string) => style[name] ?? '' } as CSSStyleDeclaration;
};

/** A canvas context whose every method does nothing and returns a fixed text width. */
const nullContext: object = new Proxy({}, { get: () => () => ({ width: 10 }), set: () => true });

/** The dialogs and popovers that each document has opened. Searching the DOM on every key would be slow. */
const opened = new WeakMap<object, Set<Element>>();

function noteOpened(element: Element): void {
  opened.get(element.ownerDocument)!.add(element);
}

const ON_TOP = /:(modal|popover-open)/g;

// All windows of happy-dom share these classes.
for (const [name, value] of Object.entries(SIZE))
  Object.defineProperty(HTMLElement.prototype, name, { value });
const querySelector = Reflect.get(Document.prototype, 'querySelector');
Object.assign(Document.prototype, {
  querySelector(this: Document, selector: string) {
    const asAttributes = selector.replace(ON_TOP, '[$1]');
    if (asAttributes === selector) return querySelector.call(this, selector);
    return [...opened.get(this)!].find((one) => one.isConnected && one.matches(asAttributes)) ?? null;
  },
});
Object.assign(HTMLCanvasElement.prototype, {
  getContext: () => nullContext,
  transferControlToOffscreen: () => ({}),
});
Object.assign(HTMLElement.prototype, {
  showPopover(this: Element) {
    noteOpened(this);
    this.setAttribute('popover-open', '');
  },
  hidePopover(this: Element) {
    this.removeAttribute('popover-open');
  },
});
Object.assign(HTMLDialogElement.prototype, {
  showModal(this: globalThis.HTMLDialogElement) {
    noteOpened(this);
    this.setAttribute('modal', '');
    this.show();
  },
});

export function withoutLayout(window: typeof globalThis): void {
  const { document } = window;
  Object.assign(window, {
    getComputedStyle: styleOf,
    CSSStyleSheet: class {
      replaceSync = () => undefined;
      insertRule = () => undefined;
    },
    Path2D: function () {
      return nullContext;
    },
    ResizeObserver: class {
      readonly #callback: () => void;
      constructor(callback: () => void) {
        this.#callback = callback;
      }
      observe = () => window.requestAnimationFrame(this.#callback);
      disconnect = () => undefined;
    },
  });
  opened.set(document, new Set());
  Object.defineProperty(document, 'adoptedStyleSheets', { value: [] });
  document.addEventListener('click', ({ target }) => {
    const id = (target as Element).closest('[popovertarget]')?.getAttribute('popovertarget');
    const popover = id ? document.getElementById(id) : null;
    if (popover?.hasAttribute('popover-open')) popover.hidePopover();
    else popover?.showPopover();
  });
}
