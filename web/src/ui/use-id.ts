import { useState } from 'preact/hooks';

let lastId = 0;

/** An ID that is unique on the page. Preact's `useId` counts from zero in each root, and the essay has many roots. */
export function useId(): string {
  const [id] = useState(() => `id-${++lastId}`);
  return id;
}
