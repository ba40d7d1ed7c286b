/** Saves and opens a learner's progress. That code is in a higher layer, so `main.tsx` says how to load it. */
import { importOrNotify } from '../browser/parts';

interface ProgressFiles {
  saveProgress(): Promise<void>;
  openProgress(file: File): Promise<void>;
  combineStudents(from: string, into: string): Promise<void>;
}

let load: () => Promise<ProgressFiles>;

export const setProgressLoader = (loader: typeof load): void => void (load = loader);

export const saveProgress = async (): Promise<void> => (await importOrNotify(load))?.saveProgress();

export const openProgress = async (file: File): Promise<void> =>
  (await importOrNotify(load))?.openProgress(file);

export const combineStudents = async (from: string, into: string): Promise<void> =>
  (await importOrNotify(load))?.combineStudents(from, into);
