/** What a replay needs from the runtimes of Python and JavaScript. */
import type {
  BadIndex,
  ReplayWatch,
  Site,
  SitePass,
  SiteTally,
  WaitingThread,
} from '../../core/pkg/raft_debugger.js';
import type { VariableChange } from '../../../src/engine/playback/events';
import type { Guest } from '../guest';

export interface WatchableGuest extends Guest {
  sites(): Site[];
  /** Call it before the first process starts. */
  watch(watch: ReplayWatch): SiteRecorder;
  /** Looks at a running process between two steps. It must have been started with `probes`. */
  inspect(id: string): { variables: VariableChange[]; threads: WaitingThread[] };
}

export interface SiteRecorder {
  /** Facts get this label from now on. With an empty one, nothing is recorded. */
  setLabel(label: string): void;
  finish(): RecordedSites;
}

export interface RecordedPass extends Pick<SitePass, 'site' | 'outcome' | 'values' | 'depth'> {
  label: string;
  tests: RecordedPass[];
}

export interface RecordedIndex extends Omit<BadIndex, 'step'> {
  label: string;
}

export interface RecordedSites {
  tallies: (RecordedPass & Pick<SiteTally, 'count'>)[];
  passes: RecordedPass[];
  indexes: RecordedIndex[];
  /** Only for a step: how many of its passes were beyond the limit. */
  dropped: number;
}
