/** A progress file that was dropped on a place which takes other files in its own way. */
import { signal } from '@preact/signals';

/** The playground's drop area opens it. */
export const passedProgress = signal<File | null>(null);
