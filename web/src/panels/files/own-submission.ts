/** Opens a student's own submission. That code is a layer above the panels, so `main.tsx` says how to load it. */
import { importOrNotify } from '../../state/browser/parts';

export interface SubmittedFile {
  text: string;
  savedAt?: number;
  /** The text of the record file beside it. */
  record?: string | undefined;
}

let load: () => Promise<{ continueFrom(files: readonly SubmittedFile[]): Promise<boolean> }>;

export const setSubmissionLoader = (loader: typeof load): void => void (load = loader);

export const submissions = () => importOrNotify(load);
