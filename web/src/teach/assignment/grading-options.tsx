/** The folded part of the assignment's form: the salt, and Gradescope. */
import { computed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { generatedSetOf } from '../../share/generated-set';
import { AssignmentSalt } from './assignment-salt';
import { exercises, ownTasks, steps } from './form';
import { hasKeys } from './keys';
import { saltOf } from '../salts/salts';
import { saltedExercises } from './set-up';
import { sharedVersion } from '../salts/shared-version';
import { VisibilityField } from './visibility';

const needsSalt = computed(
  () =>
    saltedExercises.value.length > 0 ||
    steps.value.length > 0 ||
    exercises.value.some((id) => generatedSetOf(id) !== null) ||
    ownTasks.value.some(({ text }) => hasKeys(text)),
);

/** `children` is the button that saves the autograder. */
export function GradingOptions({ children }: { children: ComponentChildren }) {
  // The teacher cannot share again until she has entered the salt.
  const shared = sharedVersion.value;
  const isSaltMissing = shared?.key !== undefined && saltOf(shared) === undefined;

  return (
    <details class="grading-options" open={needsSalt.value || isSaltMissing}>
      <summary>Grading options</summary>
      <div>
        <AssignmentSalt />
        <VisibilityField />
        {children}
      </div>
    </details>
  );
}
