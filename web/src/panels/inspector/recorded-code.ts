import { signal, type ReadonlySignal } from '@preact/signals';
import type { ComponentType } from 'preact';
import type { SourceLocation } from '../../engine/playback/events';
import type { Player } from '../../engine/playback/player';

interface RecordedCode {
  player: Player;
  Link: ComponentType<{ place: SourceLocation; alone: boolean }>;
}

const linked = signal<RecordedCode | null>(null);

/** The last playback that came with its code. */
export const recordedCode: ReadonlySignal<RecordedCode | null> = linked;

/** Makes the inspector link the places in this playback to their code. */
export function linkToCode(code: RecordedCode): void {
  linked.value = code;
}
