import { useLayoutEffect } from 'preact/hooks';
import { retitlePlace } from '../ui/dialogs';

/** Gives the open place this title for as long as the component is shown. */
export function usePlaceTitle(title: string): void {
  useLayoutEffect(() => retitlePlace(title), [title]);
}
