/** The fragment of what "What if?" shows. Links set it before the place has loaded. */
import { signal } from '@preact/signals';

export const whatIfAddress = signal('#what-if');
