/** The stage with the line below it, for the page, the presenter, lessons and embeds. */
import type { ComponentChildren } from 'preact';
import { Notices } from '../../ui/notices';
import { onDemand } from '../../ui/on-demand';
import { Stage } from '../../stage/view/stage';
import { onceRunning } from '../../state/run/run';
import { hasRunControls } from '../../state/controls/run-controls';
import { inStory } from '../../state/places/introduction';

const Overlays = onDemand(() => import('../../stage/view/overlays').then((m) => m.Overlays), onceRunning);
const Near = onDemand(() => import('./near').then((m) => m.Beside), onceRunning);
const Commentary = onDemand(() => import('./commentary').then((m) => m.Commentary), onceRunning);
const RulesOff = onDemand(() => import('./rules-off').then((m) => m.RulesOff), onceRunning);
const Story = onDemand(() => import('../story/story').then((m) => m.Story), onceRunning);

interface StageAreaProps {
  /** The row above the stage. The introduction has its first sentence there instead. */
  bar?: ComponentChildren;
  /** These go into the upper corners, which the ring leaves free. */
  children: ComponentChildren;
}

export function StageArea({ bar, children }: StageAreaProps) {
  const story = inStory.value;
  // Without Load and Faults, the toolbar fits into the ring's corners, and takes no row.
  const joinsBars = !story && hasRunControls.value;
  return (
    <main
      class={joinsBars ? 'stage joins-bars' : 'stage'}
      id="stage"
      data-region
      data-story={story}
      tabIndex={-1}
      aria-label="Stage"
    >
      {story ? null : bar}
      {story ? <WhatRaftIs /> : <RulesOff />}
      <div class="stage-row">
        <div class="stage-ring">
          {children}
          <div class="stage-box">
            <Stage>
              <Overlays />
            </Stage>
            <Near />
          </div>
        </div>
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
      <b>Raft Playground. </b>
      Raft keeps several servers in agreement on the same data, even when some of them crash.{' '}
      <a href="raft.html">Read “Raft from scratch”</a>
    </p>
  );
}
