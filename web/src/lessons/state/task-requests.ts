/** Makes the stage's Put and Get buttons send what the open task needs. */
import { computed, effect } from '@preact/signals';
import { offerRequests, type Request } from '../../panels/client/quick-request';
import { actions, frame } from '../../state/run/run';
import { step } from './current';
import type { Lesson, LessonStep } from '../lesson/lesson';

const sentCount = computed(() => {
  const now = frame.value?.now ?? 0;
  return actions.value.filter(({ at, action }) => at <= now && action.do === 'request').length;
});

function requestsIn({ task }: LessonStep): Request[] {
  const requests = (task.by ?? []).filter((action) => action.do === 'request');
  return requests.map((action) => {
    const request = { ...action, to: action.to === 'newest leader' ? 'leader' : action.to };
    delete request.after_ms;
    return request as Request;
  });
}

/** Returns a function that brings back the usual requests. */
export const offerTaskRequests = ({ steps }: Lesson): (() => void) =>
  effect(() => {
    const earlier = steps.slice(0, step.value).flatMap(requestsIn);
    const upToThisStep = steps.slice(0, step.value + 1).flatMap(requestsIn);
    return offerRequests(upToThisStep.slice(Math.max(earlier.length, sentCount.value)));
  });
