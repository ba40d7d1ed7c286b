/** The stage with the line below it, for the page, the presenter, lessons and embeds. */
import type { ComponentChildren } from 'preact';
import { Notices } from '../ui/notices';
import { onDemand } from '../ui/on-demand';
import { Stage } from '../scene/stage';
import { onceRunning } from '../state/run';
import { inStory } from './opening';

const Overlays = onDemand(() => import('../scene/overlays').then((m) => m.Overlays), onceRunning);
const Near = onDemand(() => import('./near').then((m) => m.Beside), onceRunning);
const Commentary = onDemand(() => import('./commentary').then((m) => m.Commentary), onceRunning);
const Story = onDemand(() => import('./story').then((m) => m.Story), onceRunning);
const StoryButton = onDemand(() => import('./story').then((m) => m.StoryButton), onceRunning);

/** `children` go into the upper corners, which the ring leaves free. */
export function StageArea({ children }: { children: ComponentChildren }) {
  const story = inStory.value;
  return (
    <main class="stage" id="stage" data-region data-story={story} tabIndex={-1} aria-label="Stage">
      {story ? <WhatRaftIs /> : null}
      {children}
      <div class="stage-box">
        <Stage>
          <Overlays />
        </Stage>
        {story ? <StoryButton /> : <Near />}
      </div>
      <div class="say">
        <Notices />
        {story ? <Story /> : <Commentary />}
      </div>
    </main>
  );
}

/** The first words that a new visitor reads. */
function WhatRaftIs() {
  return (
    <p class="what-raft-is">
      Raft keeps several servers in agreement on the same data, even when some of them crash.{' '}
      <a href="raft.html">Read “Raft from scratch”</a>
    </p>
  );
}
