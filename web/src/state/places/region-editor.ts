/** Opens the editor of regions and links, which loads on demand. */
import { signal } from '@preact/signals';

/** The part of the editor that gets the focus. A link's ends are regions or replicas. */
export interface RegionEditorTarget {
  region?: string;
  link?: readonly [string, string];
}

/** Null while the editor is closed. */
export const regionEditor = signal<RegionEditorTarget | null>(null);

/** False in the introduction, lessons, playbacks and embeds. */
export const canEditRegions = signal(false);

export function editRegions(target: RegionEditorTarget = {}): void {
  regionEditor.value = target;
}
