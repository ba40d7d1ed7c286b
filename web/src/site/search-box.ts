/** The search field in the site's header, with its list of results. */
import { isInputMethodKey } from '../ui/input-method.ts';
import { element, isPageChinese, type Host } from './search-parts.ts';

function chineseSummary(count: number | undefined): string {
  if (count === undefined) return '无法加载搜索，请检查网络。';
  return count === 0 ? '没有找到结果。请换一个词，例如“选举”或“快照”。' : `最相关的 ${count} 条结果`;
}

function summary(count: number | undefined): string {
  if (isPageChinese()) return chineseSummary(count);
  if (count === undefined) return 'The search could not be loaded. Are you offline?';
  if (count === 0) return 'Nothing found. Try another word, such as election, snapshot or assignment.';
  return count === 1 ? '1 result' : `The ${count} best results`;
}

export function startSearch(box: HTMLElement, host: Host): void {
  const field = box.querySelector('input')!;
  const status = element('p');
  status.setAttribute('role', 'status');
  const list = element('ul');
  const results = element('div', status, list);
  Object.assign(results, { className: 'site-results', hidden: true });
  box.append(results);

  async function show(): Promise<void> {
    const query = field.value.trim();
    const search = await import('./search-results.ts').catch(() => null);
    const items = await search?.resultsFor(host, query);
    if (field.value.trim() !== query) return;

    results.hidden = query === '';
    status.textContent = summary(items?.length);
    list.replaceChildren(...(items ?? []));
  }

  /** The search covers the header for as long as it has the focus. */
  function leaveSearch(): void {
    const header = box.parentElement!;
    header.tabIndex = -1;
    header.focus();
  }

  function onKey(event: KeyboardEvent): void {
    // The playground's shortcuts must not act on keys that are meant for the search.
    if (event.key !== 'F6') event.stopPropagation();
    if (isInputMethodKey(event)) return;

    if (event.key === 'Escape') {
      if (field.value === '') leaveSearch();
      else field.focus();
      field.value = '';
      results.hidden = true;
    } else if (event.key === 'Enter' && event.target === field) {
      void show().then(() => list.querySelector('a')?.click());
    } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      event.preventDefault();
      const stops = [field, ...list.querySelectorAll('a')];
      const here = stops.findIndex((stop) => stop === document.activeElement);
      stops[here + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
    }
  }

  field.addEventListener('focus', () => void show());
  field.addEventListener('input', () => void show());
  box.addEventListener('keydown', onKey);
  // A result may be on this page, which then does not reload.
  list.addEventListener('click', () => {
    results.hidden = true;
    field.value = '';
    field.blur();
  });
  for (const type of ['pointerdown', 'focusin'])
    document.addEventListener(type, ({ target }) => {
      if (!box.contains(target as Node)) results.hidden = true;
    });
  box.hidden = false;
}
