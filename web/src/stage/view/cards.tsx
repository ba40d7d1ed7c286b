/** The labels on the stage: stores, answers, votes, regions and links. `nodes.ts` draws the roles. */

import { computed, effect, useSignalEffect } from '@preact/signals';
import { canEditRegions } from '../../state/controls/run-controls';
import { editRegions } from '../../state/places/settings-sheet';
import { showDialog } from '../../ui/dialogs';
import { frame, playControls } from '../../state/run/run';
import { embedded } from '../../state/browser/storage';
import { captionAt } from '../../state/controls/captions';
import { isInFront, stageCards, stageLabels, type Card, type StageCard } from '../labels/stage-labels';
import { Shapes } from '../draw/svg';
import { comparisonOf } from '../labels/tray-labels';
import type { Box } from '../layout/geometry';
import { scrollbarBox } from '../layout/log-window';
import type { Comparison } from '../scene/scene';
import { networkSentences } from '../network/network';
import { reportFactOptions, reportGuide, reportLabels } from './late-parts';
import { factFrame, logOptions, told } from './shown-facts';
import { shownStage, stageLayout } from './stage-view';
import { tool } from '../input/tool';
import { hasTypeface } from './typeface';

// Compared as a string, so that the same cards in the next frame are neither placed nor rendered again.
const written = computed(() => {
  const [now, layout] = [factFrame.value, stageLayout.value];
  return JSON.stringify([
    now && layout ? stageCards(now, layout, logOptions.value) : [],
    now && comparisonOf(now, logOptions.value),
    now && layout && scrollbarBox(now, layout),
    hasTypeface.value,
  ]);
});

const contents = computed(() => JSON.parse(written.value) as [StageCard[], Comparison | null, Box | null]);

const labels = computed(() => {
  const [cards, comparison, scrollbar] = contents.value;
  return shownStage.value && stageLabels(shownStage.value, cards, comparison, scrollbar);
});

export const cardSentences = computed(() => contents.value[0].map(({ sentence }) => sentence));

// A component's effect would run a picture too late.
effect(() => {
  const held = playControls.isHolding.value ? frame.value : null;
  reportGuide(told.value, held !== null && captionAt(held) !== undefined);
});

export function Cards() {
  useSignalEffect(() => reportLabels(labels.value));
  useSignalEffect(() => reportFactOptions(logOptions.value));

  const cards = labels.value?.cards ?? [];
  const buttons = canEditRegions.value && tool.value === 'select' ? cards.filter(({ button }) => button) : [];
  const pictures = cards.filter((card) => !buttons.includes(card));
  const layout = labels.value?.madeFor;
  const inFront = pictures.filter((card) => layout && isInFront(card, layout));
  const behind = pictures.filter((card) => !inFront.includes(card));

  // An embed has no state table.
  const opensStores = !embedded && tool.value === 'select';

  const network = shownStage.value ? networkSentences(shownStage.value.network) : [];
  const unsaid = network.filter((sentence) => !buttons.some(({ button }) => button?.name === sentence));
  const label = [...cardSentences.value, ...unsaid].join(' ');

  return (
    <>
      <svg class="scene-cards" role="img" aria-label={label} aria-hidden={label === ''}>
        {behind.map((card) => (opensStores && card.id.startsWith('store') ? storeOf(card) : pictureOf(card)))}
      </svg>
      {inFront.length > 0 && (
        <svg class="scene-front" aria-hidden="true">
          {inFront.map(pictureOf)}
        </svg>
      )}
      {buttons.length > 0 && (
        <svg class="scene-buttons" role="group" aria-label="Regions and links">
          {buttons.map((card) => (
            <EditButton key={card.id} card={card} />
          ))}
        </svg>
      )}
    </>
  );
}

const pictureOf = (card: Card) => (
  <g key={card.id} class="stage-card" data-card={card.id}>
    <Shapes {...card} />
  </g>
);

/** The keyboard reaches the same table through the View menu. */
const storeOf = (card: Card) => (
  <g key={card.id} class="stage-card store-card" data-card={card.id} onClick={() => showDialog('state')}>
    <Shapes {...card} />
    <path class="store-target" d={`M${card.x} ${card.y}h${card.width}v${card.height}h${-card.width}z`} />
  </g>
);

function EditButton({ card }: { card: Card }) {
  const { name, edits } = card.button!;

  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    editRegions(edits);
  };

  return (
    <g
      class="stage-card"
      data-card={card.id}
      role="button"
      tabindex={0}
      aria-label={name}
      aria-haspopup="dialog"
      onClick={() => editRegions(edits)}
      onKeyDown={onKeyDown}
    >
      <Shapes {...card} />
    </g>
  );
}
