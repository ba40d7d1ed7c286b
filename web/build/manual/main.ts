/** The script of every page of the manual. The text and its links work without it. */
import { readStorage, THEME_KEY } from '../../src/state/browser/storage.ts';
import { redirectToTranslation, startLanguageSwitch } from '../../src/state/browser/language.ts';
import { completeCommands } from './commands.ts';
import { passDroppedProgress } from '../../src/site/progress-drop.ts';
import { startSearch } from '../../src/site/search-box.ts';
import '../../src/tokens.css';
import './manual.css';
import '../../src/site/header.css';
import '../../src/site/header-menu.css';

redirectToTranslation();
passDroppedProgress('../index.html#learn');

const theme = readStorage(THEME_KEY);
if (theme !== null) document.documentElement.dataset['theme'] = theme;

function followMovedSection(): void {
  const notice = document.getElementById(location.hash.slice(1));
  const newPage = document.querySelector<HTMLAnchorElement>('a#new-page');

  const link = notice?.className === 'moved' ? notice.querySelector('a') : newPage;
  if (link) location.replace(link.href);
}

addEventListener('hashchange', followMovedSection);

addEventListener('DOMContentLoaded', () => {
  followMovedSection();
  startLanguageSwitch();
  startSearch(document.querySelector('.site-search')!, 'manual');
  void completeCommands();
});

addEventListener('load', () => {
  // The playground's worker caches the manual too. If the browser refuses, the manual needs the network.
  if ('serviceWorker' in navigator) navigator.serviceWorker.register('../service-worker.js').catch(() => {});
});
