import { expect } from 'vitest';
import type { Driver } from './driver';

/** A person in front of the page. She finds things by selector and by what they are called, and waits until they are there. */
export class Visitor {
  readonly #driver: Driver;
  readonly #site: string;

  constructor(driver: Driver, site: string) {
    this.#driver = driver;
    this.#site = site;
  }

  /** Opens the page, with what follows its address, and waits until it takes keys. */
  async opens(at = ''): Promise<void> {
    // Where only the fragment changes, a browser does not load the page again.
    await this.goes(`${this.#site}favicon.svg`);
    // The time tools show the hash of the run.
    await this.runs(() => localStorage.setItem('raft-playground.panels', 'time'));
    await this.goes(this.#site + at);
    await this.sees('.time-line');
    await expect.poll(() => this.names('.drop-over')).toHaveLength(1);
  }

  async goes(url: string): Promise<void> {
    await this.#driver.goes(url);
  }

  /** Calls a function in the page. It is sent as its text: what it needs it has to take as arguments. */
  async runs<A extends unknown[], R>(does: (...given: A) => R, ...given: A): Promise<Awaited<R>> {
    return (await this.#driver.runs(calling(does, given))) as Awaited<R>;
  }

  /** What is seen at a selector, one text for each; of a field, what stands in it. */
  async texts(selector: string): Promise<string[]> {
    return this.runs(
      (wanted) =>
        [...document.querySelectorAll<HTMLElement>(wanted)]
          .filter((one) => one.getClientRects().length > 0)
          .map((one) => (one instanceof HTMLInputElement ? one.value : one.innerText)),
      selector,
    );
  }

  /** What things are called for those who do not see them. */
  async names(selector: string): Promise<string[]> {
    return this.runs(
      (wanted) => [...document.querySelectorAll(wanted)].map((one) => one.ariaLabel ?? ''),
      selector,
    );
  }

  /** The virtual time on the clock, in ms. */
  async clock(): Promise<number> {
    const [text = ''] = await this.texts('.digits');
    return Number(text.replace(/[^\d.]/g, ''));
  }

  /** Waits until something is there, and what is seen of all of it is like that. */
  async sees(selector: string, like = /^/): Promise<void> {
    const seen = async (): Promise<string> => {
      const texts = await this.texts(selector);
      return texts.length > 0 ? texts.join('\n') : 'nothing is there';
    };
    await expect.poll(seen, { message: selector }).not.toBe('nothing is there');
    await expect.poll(seen, { message: selector }).toMatch(like);
  }

  /** Clicks on what is seen at a selector, on the one that is called so, as soon as it is there. */
  async clicks(selector: string, name = ''): Promise<void> {
    const look = (wanted: string, called: string) =>
      [...document.querySelectorAll<HTMLElement>(wanted)].find((one) => {
        const labels = 'labels' in one ? [...((one.labels as NodeListOf<HTMLElement> | null) ?? [])] : [];
        const names = [one.ariaLabel, one.innerText, ...labels.map((label) => label.innerText)];
        return (
          one.getClientRects().length > 0 && (called === '' || names.some((said) => said?.trim() === called))
        );
      }) ?? null;
    const click = () => this.#driver.clicks(calling(look, [selector, name]));
    await expect.poll(click, { message: `${selector} “${name}”` }).toBe(true);
  }

  /** Writes into a field, in the place of what stands there. */
  async fills(selector: string, name: string, text: string): Promise<void> {
    await this.clicks(selector, name);
    await this.runs(() => (document.activeElement as HTMLInputElement).select());
    await this.types(text);
  }

  async types(text: string): Promise<void> {
    await this.#driver.presses(Array.from(text));
  }

  async presses(key: 'Enter' | 'Escape'): Promise<void> {
    await this.#driver.presses([key]);
  }
}

const calling = (does: (...given: never[]) => unknown, given: readonly unknown[]): string =>
  `(${does.toString()})(...${JSON.stringify(given)})`;
