import { computed } from '@preact/signals';
import { playing } from '../../state/run/run';
import { hasRunControls } from '../../state/controls/run-controls';
import { hasReaderActed } from './opening-run';
import { timeTools } from '../layout/time-tools';

/** Free play's first screen stays calm. Some buttons appear only with the first pause or action. */
export const isFirstScreen = computed(
  () => hasRunControls.value && !hasReaderActed.value && playing.value && !timeTools.value,
);
