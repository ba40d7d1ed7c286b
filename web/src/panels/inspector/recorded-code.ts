import { signal } from '@preact/signals';
import type { ComponentType } from 'preact';
import type { SourceLocation } from '../../engine/playback/events';
import type { Player } from '../../engine/playback/player';

interface RecordedCode {
  player: Player;
  Link: ComponentType<{ place: SourceLocation; alone: boolean }>;
}

/** The debugger sets this for a playback that comes with its code. */
export const recordedCode = signal<RecordedCode | null>(null);

/** Makes the inspector link the places in this playback to their code. */
export function linkToCode(code: RecordedCode): void {
  recordedCode.value = code;
}
