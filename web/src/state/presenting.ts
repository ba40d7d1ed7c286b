/** Whether the page is shown to a room: with a large stage and large logs, and little else. */
import { signal } from '@preact/signals';

export const presenting = signal(false);
