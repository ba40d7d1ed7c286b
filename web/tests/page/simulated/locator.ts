/** The subset of Playwright's `Locator` that the tests use. Each query and each action takes one frame. */
import { computeAccessibleName, getRole, isDisabled } from 'dom-accessibility-api';
import { PropertySymbol } from 'happy-dom';
import { hidesItself, isBlock, isHidden, styleOf } from './no-layout';
import type { Tab } from './tab';

type Words = string | RegExp;
interface Filter {
  hasText?: Words;
  has?: Locator;
  visible?: boolean;
}
interface Upload {
  name: string;
  buffer: Buffer;
}

export class Locator {
  readonly #tab: Tab;
  /** The query's description, for failure messages. */
  readonly #said: string;
  readonly #find: (root: Element) => Element[];

  constructor(tab: Tab, said = 'page', find = (root: Element) => [root]) {
    this.#tab = tab;
    this.#said = said;
    this.#find = find;
  }

  // Locating

  locator(selector: string, filter: Filter = {}): Locator {
    return this.#within(selector, (scope) => [...scope.querySelectorAll(selector)]).filter(filter);
  }

  getByRole(
    role: string,
    { name, exact, level }: { name?: Words; exact?: boolean; level?: number } = {},
  ): Locator {
    const fits = (one: Element) =>
      roleOf(one) === role &&
      isAnnounced(one) &&
      (level === undefined || one.localName === `h${level}`) &&
      (name === undefined || matches(computeAccessibleName(one, NAMING), name, exact));
    return this.#within(`${role} ${String(name ?? '')}`, (scope) => descendants(scope).filter(fits));
  }

  /** The innermost elements that have the text. */
  getByText(text: Words, { exact = false } = {}): Locator {
    const innermost = (scope: Element): Element[] => {
      const whole = scope.textContent;
      if (typeof text === 'string' && !matches(whole, text)) return [];
      const inner = childrenOf(scope).flatMap(innermost);
      return inner.length === 0 && matches(whole, text, exact) ? [scope] : inner;
    };
    return this.#within(`text ${String(text)}`, innermost);
  }

  getByLabel(label: Words, { exact = false } = {}): Locator {
    const fits = (one: Element) => matches(labelOf(one), label, exact);
    const labelled = 'input, select, textarea, [aria-label]';
    return this.#within(`label ${String(label)}`, (scope) =>
      [...scope.querySelectorAll(labelled)].filter(fits),
    );
  }

  filter({ hasText, has, visible }: Filter): Locator {
    const fits = (one: Element) =>
      (hasText === undefined || matches(one.textContent, hasText)) &&
      (has === undefined || has.#find(one).length > 0) &&
      (visible === undefined || visible !== isHidden(one));
    return new Locator(this.#tab, `${this.#said} ${String(hasText ?? '')}`, (root) =>
      this.#find(root).filter(fits),
    );
  }

  nth = (index: number): Locator =>
    new Locator(this.#tab, `${this.#said} #${index}`, (root) => [this.#find(root).at(index) ?? []].flat());
  first = () => this.nth(0);
  last = () => this.nth(-1);
  all = async () => (await this.#all()).map((_, index) => this.nth(index));

  #within(said: string, find: (scope: Element) => Element[]): Locator {
    return new Locator(this.#tab, `${this.#said} › ${said}`, (root) => [
      ...new Set(this.#find(root).flatMap(find)),
    ]);
  }

  async #all(): Promise<Element[]> {
    await this.#tab.frame();
    return this.#find(this.#tab.document.documentElement);
  }

  /** Waits until the single match exists and is ready. */
  async #one(isReady: (one: Element) => boolean = () => true): Promise<HTMLInputElement> {
    return this.#tab.until(this.#said, () => {
      const [found, other] = this.#find(this.#tab.document.documentElement);
      if (other)
        throw new Error(`${this.#said} means several elements:\n${found!.outerHTML}\n${other.outerHTML}`);
      return found && isReady(found) && (found as HTMLInputElement);
    });
  }

  /** Elements outside an open modal dialog are inert. */
  #usable = (force = false) =>
    this.#one((one) => {
      const modal = this.#tab.document.querySelector('dialog:modal');
      return !isHidden(one) && (modal?.contains(one) ?? true) && (force || !isDisabled(one));
    });

  // Reading

  async waitFor({ state = 'visible' } = {}): Promise<void> {
    if (state === 'visible' || state === 'attached')
      await this.#one((one) => state === 'attached' || !isHidden(one));
    else {
      const isGone = (one: Element) => state === 'hidden' && isHidden(one);
      await this.#tab.until(`${this.#said} to go`, () =>
        this.#find(this.#tab.document.documentElement).every(isGone),
      );
    }
  }

  count = async () => (await this.#all()).length;
  isVisible = async () => (await this.#all()).some((one) => !isHidden(one));
  innerText = async () => shownText(await this.#one());
  allInnerTexts = async () => (await this.#all()).map(shownText);
  textContent = async () => (await this.#one()).textContent;
  allTextContents = async () => (await this.#all()).map((one) => one.textContent);
  getAttribute = async (name: string) => (await this.#one()).getAttribute(name);
  inputValue = async () => (await this.#one()).value;
  isChecked = async () => (await this.#one()).checked;
  isDisabled = async () => isDisabled(await this.#one());
  isEnabled = async () => !(await this.isDisabled());
  isEditable = async () => (await this.isEnabled()) && !(await this.#one()).readOnly;
  evaluate = async (code: unknown) => this.#tab.run(code, await this.#one());
  evaluateAll = async (code: unknown) => this.#tab.run(code, await this.#all());
  boundingBox = async () => this.#tab.mouse.boxOf(await this.#one());

  // Acting

  async click({ force = false } = {}): Promise<void> {
    await this.#tab.user.click(await this.#usable(force));
  }

  hover = async () => this.#tab.user.hover(await this.#one());
  focus = async () => (await this.#one()).focus();
  blur = async () => (await this.#one()).blur();
  check = async () => (await this.isChecked()) || this.click();
  uncheck = async () => (await this.isChecked()) && this.click();

  async press(key: string): Promise<void> {
    await this.focus();
    await this.#tab.keyboard.press(key);
  }

  async pressSequentially(text: string): Promise<void> {
    await this.focus();
    await this.#tab.keyboard.type(text);
  }

  async fill(text: string): Promise<void> {
    const field = await this.#usable();
    if (field.type === 'range') this.#set(field, text);
    else this.#tab.edit(field, text);
  }

  async selectOption(wanted: string | { label: string }): Promise<void> {
    const select = await this.#usable();
    const said = typeof wanted === 'string' ? wanted : wanted.label;
    const option = await this.#tab.until(`the option ${said}`, () =>
      [...select.querySelectorAll('option')].find(({ value, textContent }) =>
        [value, textContent].includes(said),
      ),
    );
    this.#set(select, option.value);
  }

  async setInputFiles(uploads: Upload | Upload[]): Promise<void> {
    const input = await this.#one();
    const files = [uploads].flat().map(({ name, buffer }) => new File([new Uint8Array(buffer)], name));
    Object.defineProperty(input, 'files', { value: files, configurable: true });
    this.#tab.fire(input, 'change');
  }

  async dispatchEvent(type: string, fields: object): Promise<void> {
    this.#tab.fire(await this.#one(), type, fields);
  }

  #set(field: HTMLInputElement, value: string): void {
    field.value = value;
    for (const type of ['input', 'change']) this.#tab.fire(field, type);
  }
}

const NAMING = { getComputedStyle: styleOf, computedStyleSupportsPseudoElements: false };

/** Unless `exact`, a string matches as a case-insensitive substring. */
function matches(text: string, wanted: Words, exact = false): boolean {
  const plain = text.replace(/\s+/g, ' ').trim();
  if (typeof wanted !== 'string') return wanted.test(plain);
  return exact ? plain === wanted : plain.toLowerCase().includes(wanted.toLowerCase());
}

const roleOf = (element: Element): string | null =>
  element.localName === 'th' && element.getAttribute('scope')?.startsWith('row')
    ? 'rowheader'
    : getRole(element);

const isAnnounced = (element: Element): boolean =>
  !isHidden(element) && !element.closest('[aria-hidden="true"]');

/** happy-dom's own list is many times quicker than `children`, which is a proxy. */
const childrenOf = (parent: ParentNode) => Reflect.get(parent, PropertySymbol.elementArray) as Element[];

function descendants(scope: Element, found: Element[] = []): Element[] {
  for (const child of childrenOf(scope.shadowRoot ?? scope)) {
    found.push(child);
    descendants(child, found);
  }
  return found;
}

function labelOf(element: Element): string {
  const own = element.getAttribute('aria-label');
  if (own !== null) return own;
  return [...((element as HTMLInputElement).labels ?? [])].map((label) => label.textContent).join(' ');
}

/** Like `innerText`. Adjacent elements are separated, as in a flex box. */
function shownText(element: Element): string {
  const text = (node: Node): string => {
    if (node.nodeType !== 1) return node.textContent ?? '';
    if (hidesItself(node as Element)) return '';
    const inner = [...node.childNodes].map(text).join('');
    if (isBlock(node as Element)) return `\n${inner}\n`;
    return node.previousSibling?.nodeType === 1 ? ` ${inner}` : inner;
  };
  return text(element)
    .replace(/\s*\n\s*/g, '\n')
    .replace(/ +/g, ' ')
    .trim();
}
