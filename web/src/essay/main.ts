/** The script of the essay, the glossary, the lecture and its notes. Their text shows without it. */
import { passDroppedProgress } from '../site/progress-drop';
import { startSearch } from '../site/search-box';
import { redirectToTranslation, startLanguageSwitch } from '../state/browser/language';
import { keepFocus } from '../ui/focus';
import { watchForTranslation } from '../ui/translation/watch';
import { startEssay } from './essay-page';
import { startLecture } from './lecture-page';
import '../tokens.css';
import './styles/text.css';
import '../site/header.css';
import '../site/header-menu.css';
import '../ui/playback-buttons.css';
import '../ui/slider.css';
import './styles/figure.css';
import './styles/prediction.css';
import './styles/lecture.css';
import './styles/diagram.css';
import './styles/chinese.css';
import './styles/print.css';
import '../forced-colors.css';

const { page } = document.body.dataset;
const isLeaving = redirectToTranslation();
startLanguageSwitch();
watchForTranslation();
keepFocus();
passDroppedProgress('index.html#learn');
if (page === 'essay' && !isLeaving) startEssay();
if (page === 'lecture') startLecture();
document.querySelector('#print')?.addEventListener('click', () => print());

const search = document.querySelector<HTMLElement>('.site-search');
if (search) startSearch(search, 'essay');

addEventListener('load', () => {
  // The playground's worker caches these pages too. If the browser refuses, they need the network.
  if (!('serviceWorker' in navigator) || import.meta.env.DEV) return;
  navigator.serviceWorker.register('service-worker.js').catch(() => undefined);
});
