/** A component that loads when first shown. `fetch` can control when and how it loads. `Placeholder` shows meanwhile. */
import { signal } from '@preact/signals';
import type { ComponentType } from 'preact';
import { importOrNotify } from '../state/browser/parts';

export function onDemand<P extends object>(
  load: () => Promise<ComponentType<P>>,
  fetch: <Part>(load: () => Promise<Part>) => Promise<Part | null> = importOrNotify,
  Placeholder?: ComponentType,
): ComponentType<P> {
  const loaded = signal<{ Part: ComponentType<P> } | null>(null);
  let loading = false;
  const begin = async (): Promise<void> => {
    loading = true;
    const Part = await fetch(load);
    if (Part) loaded.value = { Part };
    loading = false;
  };
  return function OnDemand(props: P) {
    const now = loaded.value;
    if (now) return <now.Part {...props} />;
    if (!loading) void begin();
    return Placeholder ? <Placeholder /> : null;
  };
}
