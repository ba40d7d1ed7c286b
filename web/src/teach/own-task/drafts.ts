/** The teacher's drafts. Each is stored under its own key after every edit, so starting a task never replaces another. */
import { batch, computed, signal } from '@preact/signals';
import { closeWorkbench } from '../../panels/layout/workbench';
import { objectIn } from '../../state/browser/saved-work';
import { readStorageOnReload, writeStorage } from '../../state/browser/storage';
import { wellFormed } from '../../ui/format';
import { readSecret, secretKeys, writeSecret } from '../salts/secret-storage';
import { newItem, newTask, type Item, type Task } from './task';

const PREFIX = 'raft-playground.asked ';

/** In sessionStorage, because each tab edits a task of its own. */
const OPEN_KEY = 'raft-playground.asking';

export interface Draft extends Task {
  /** Whether an assignment has this very version, so that the draft is no longer needed. */
  isAdded?: boolean;
}

const openId = signal(readStorageOnReload(OPEN_KEY) ?? newTask().id);

const openText = computed(() => readSecret(storageKeyOf(openId.value)));

/** The task in the editor. It stays the same object until its text changes. */
export const task = computed((): Draft => draftIn(openText.value) ?? { ...newTask(), id: openId.value });

export const storageKeyOf = (id: string) => `${PREFIX}${id}` as const;

export const storedDraft = (id: string): Draft | null => draftIn(readSecret(storageKeyOf(id)));

/** Null if it is missing or damaged. */
function draftIn(text: string | null): Draft | null {
  const draft = objectIn(text) as unknown as Draft;
  return hasFieldsOf(newTask(), draft) && draft.items.every(isItem) ? draft : null;
}

function isItem(item: Item | null): boolean {
  const isKnown = item !== null && ['choice', 'number', 'written', 'goal'].includes(item.kind);
  return isKnown && hasFieldsOf(newItem(item.kind, null), item);
}

function hasFieldsOf(model: object, stored: object): boolean {
  return Object.entries(model).every(([name, value]) => {
    const found = (stored as Record<string, unknown>)[name];
    if (value === null) return found !== undefined;
    return Array.isArray(value) ? Array.isArray(found) : typeof found === typeof value;
  });
}

export const hasWork = ({ isAdded, title, text, items }: Draft): boolean =>
  !isAdded && (title !== '' || text !== '' || items.length > 0);

export function allDrafts(): Draft[] {
  const keys = secretKeys(PREFIX);
  return keys.flatMap((key) => storedDraft(key.slice(PREFIX.length)) ?? []).filter(hasWork);
}

export function storeDraft(draft: Draft): void {
  const text = JSON.stringify(draft, (_, value: unknown) =>
    typeof value === 'string' ? wellFormed(value) : value,
  );
  writeSecret(storageKeyOf(draft.id), text, { asksBeforeClosing: hasWork(draft) });
}

export function deleteDraft(id: string): void {
  writeSecret(storageKeyOf(id), null);
}

export function openDraft(draft: Draft): void {
  batch(() => {
    if (!hasWork(task.peek())) deleteDraft(openId.peek());

    storeDraft(draft);
    openId.value = draft.id;
  });
  writeStorage(OPEN_KEY, draft.id, 'sessionStorage');
}

/** A draft's answers are not encrypted, so it goes once an assignment has them. */
export function closeEditor(): void {
  closeWorkbench();
  if (!hasWork(task.peek())) deleteDraft(openId.peek());
}

export function edit(change: Partial<Task>): void {
  storeDraft({ ...task.peek(), ...change, isAdded: false });
}

export function editItem<Kind extends Item>({ id }: Kind, change: Partial<Kind>): void {
  edit({ items: task.peek().items.map((item) => (item.id === id ? { ...item, ...change } : item)) });
}
