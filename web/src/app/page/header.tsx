/** The site's header. `build/site/header.ts` writes the same for the essay and the manual. */
import { workbench } from '../../panels/layout/workbench';
import { SECTIONS, type Section } from '../../site/sections';
import { activityOnStage } from '../../state/learner/learning';
import { onceRunning } from '../../state/run/run';
import { openPlace, PLACES } from '../../ui/dialogs';
import { onDemand } from '../../ui/on-demand';

const HeaderTools = onDemand(() => import('./header-tools').then((m) => m.HeaderTools), onceRunning);

function currentSection(): Section {
  if (openPlace.value) return PLACES[openPlace.value].section;
  if (activityOnStage.value) return 'learn';
  return workbench.value?.isDebug ? 'debug' : 'play';
}

export function Header() {
  const current = currentSection();
  return (
    <header class="top site-header" data-region tabIndex={-1}>
      <a class="site-brand" href="index.html">
        <Logo />
        <h1>Raft Playground</h1>
      </a>
      <nav class="site-sections" aria-label="Site">
        {Object.entries(SECTIONS).map(([id, name]) => (
          <a key={id} href={`#${id}`} aria-current={id === current}>
            {name}
          </a>
        ))}
      </nav>
      <HeaderTools />
    </header>
  );
}

/** A leader's ring. */
function Logo() {
  return (
    <svg width="24" height="24" viewBox="-12 -12 24 24" aria-hidden="true">
      <circle r="6" fill="none" stroke="var(--accent)" stroke-width="2.4" />
      <circle cy="-9" r="2.6" fill="var(--accent)" />
      <circle cx="-7.8" cy="4.5" r="2.6" fill="var(--accent)" />
      <circle cx="7.8" cy="4.5" r="2.6" fill="var(--accent)" />
    </svg>
  );
}
