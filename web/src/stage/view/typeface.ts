/** The essay's typeface. It is fetched once the cluster runs; until then, the system's font stands in. */

import address from '@fontsource-variable/source-sans-3/files/source-sans-3-latin-wght-normal.woff2?url';
import { computed } from '@preact/signals';
import { addTypeface } from '../painter/add-typeface';
import { forgetWidths } from '../draw/text';
import { reportTypeface, typefaceFile } from './late-parts';

/** Drawings measure their texts again when this changes. */
export const hasTypeface = computed(() => typefaceFile.value !== null);

async function load(): Promise<void> {
  if (typeof FontFace === 'undefined') return;
  const file = await (await fetch(address)).arrayBuffer();
  await addTypeface(document.fonts, file);
  forgetWidths();
  reportTypeface(file);
}

// The page works just as well in the system's font.
load().catch(() => undefined);
