/** A small preview of the cluster at another moment. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { Glance } from '../../engine/protocol/protocol';
import { changes, ask } from '../../state/run/run';
import { Ring } from './ring';

/** Previews are fetched one at a time. If the pointer moves on, only its last position is fetched. */
let looking = false;

async function look(
  unwanted: AbortSignal,
  to: number,
  branch: number | undefined,
  show: (found: Glance) => void,
): Promise<void> {
  while (looking) await new Promise(requestAnimationFrame);
  if (unwanted.aborted) return;
  looking = true;
  const answer = await ask({ type: 'peek', to, ...(branch === undefined ? {} : { branch }) });
  looking = false;
  if (!isAborted(unwanted) && answer?.type === 'glance') show(answer.glance);
}

const isAborted = ({ aborted }: AbortSignal): boolean => aborted;

/** The cluster at a time, or null until it has loaded. */
export function useGlance(at: number, branch?: number): Glance | null {
  const glance = useSignal<Glance | null>(null);
  useEffect(() => {
    const wanted = new AbortController();
    void look(wanted.signal, at, branch, (found) => (glance.value = found));
    return () => wanted.abort();
  }, [at, branch, changes.value]);
  return glance.value;
}

export function Preview({ at, branch }: { at: number; branch?: number }) {
  const glance = useGlance(at, branch);
  return <Ring glance={glance} />;
}
