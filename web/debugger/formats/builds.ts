/** How `raft-playground open` tells the page of its builds: as server-sent events, at this path and a secret. */
export const BUILDS = 'builds/';

export type BuildNews =
  | { state: 'building' }
  /** `file` is the text of a `.program.json`. */
  | { state: 'built'; file: string }
  /** `text` is what Go has printed. */
  | { state: 'failed'; text: string };

/** The line with which the lab switches `DPrintf` off. */
export const DEBUG_OFF = /^((?:const|var) Debug\s*=\s*)(false|0)\b/m;
