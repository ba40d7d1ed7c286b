/** The end of the assignment's list: the student's name, and the button that saves the submission. */
import { useSignal } from '@preact/signals';
import { useEffect, useLayoutEffect } from 'preact/hooks';
import type { Assignment } from '../../share/assignment';
import { dismissBad } from '../../state/browser/notices';
import { importOrNotify } from '../../state/browser/parts';
import { EvictionNote } from '../../ui/eviction-note';
import { Icon } from '../../ui/icons';
import { ownerIn } from '../answers/owner';
import { enterName, pendingName } from '../answers/people';
import { compareSavedCode, isFileOutdated, SAVE_AGAIN } from '../answers/saved-files';
import { UPLOAD_RULE } from '../answers/upload-rule';
import { studentName } from '../state/current';
import { focusField, NameField } from './name-field';
import './watch-submission';

const NAME_FIELD = 'assignment-name';

export const focusName = (): void => focusField(NAME_FIELD);

const SAVE_BUTTON = 'assignment-save';

export const focusSave = (): void => document.getElementById(SAVE_BUTTON)?.focus();

/** Saves from elsewhere in the list, and brings the result into view. */
export function pressSave(): void {
  const button = document.getElementById(SAVE_BUTTON);
  button?.focus();
  button?.click();
}

export function Submit({ of }: { of: Assignment }) {
  const said = useSignal('');
  useEffect(() => void (said.value = ''), [of, studentName.value]);
  useEffect(compareSavedCode, []);

  const isOutdated = isFileOutdated(ownerIn(of));
  // Clear the old sentence instead of hiding it, since the next press may have to say why nothing was saved.
  useLayoutEffect(() => {
    if (isOutdated) said.value = '';
  }, [isOutdated]);
  const status = said.value || (isOutdated ? SAVE_AGAIN : '');

  async function save(): Promise<void> {
    if (pendingName.peek() === null && studentName.peek().trim() === '') {
      said.value = 'Enter your name to save a submission.';
      focusName();
      return;
    }
    dismissBad();
    const saved = await importOrNotify(async () => (await import('./submission')).saveSubmission(of));
    if (saved) said.value = saved.text;
  }

  return (
    <div class="assignment-submit">
      <NameField id={NAME_FIELD} take={enterName}>
        <button id={SAVE_BUTTON} class="primary" onClick={() => void save()}>
          <Icon name="save" />
          Save submission
        </button>
        <p class={status ? '' : 'quiet-text'} role="status">
          {status ||
            'One file holds all your answers and code, so save a new one after any change. To continue on another computer, drop that file here.'}
        </p>
        <EvictionNote of="answers" />
      </NameField>
      <p class="quiet-text assignment-rule">{UPLOAD_RULE}</p>
    </div>
  );
}
