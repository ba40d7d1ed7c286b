/** The CS 3700 tests in the gallery, and the ways to open a file. */
import { computed, signal } from '@preact/signals';
import type { Bundled } from '../../state/run/scenario-list';
import { ownTests } from '../../state/learner/own-tests';
import { importOrNotify } from '../../state/browser/parts';
import { bundledScenarios } from '../../state/run/scenarios';
import { showDialog, closeDialog } from '../../ui/dialogs';
import { title as current, openText } from '../../state/run/open-text';

export const CS3700_TESTS = 'Course tests';

const bundled = signal<readonly Bundled[]>([]);
void importOrNotify(bundledScenarios).then((all) => (bundled.value = all ?? []));

const own = computed(() =>
  ownTests.value.map(({ id, name, text }): Bundled => {
    const load = () => Promise.resolve(text);
    return { id, title: name, group: CS3700_TESTS, load, loadFile: load };
  }),
);

/** A user's test replaces a bundled one of the same name, since the list could not tell them apart. */
const cs3700Tests = computed(() => {
  const all = [...bundled.value.filter(({ group }) => group === CS3700_TESTS), ...own.value];
  return [...new Map(all.map((test) => [test.title, test])).values()];
});

export function cs3700TestsMatching(typed: string): Bundled[] {
  const words = typed.toLowerCase().split(/\s+/);
  return cs3700Tests.value.filter(({ title, group }) =>
    words.every((word) => `${title} ${group}`.toLowerCase().includes(word)),
  );
}

export function Cs3700TestList({ of }: { of: Bundled[] }) {
  if (of.length === 0) return null;
  return (
    <section class="site-group">
      <h3>{CS3700_TESTS}</h3>
      <div class="gallery-names">
        {of.map(({ id, title, load }) => (
          <button
            key={id}
            title={title}
            aria-current={title === current.value}
            onClick={() => void openFetched(load, title)}
          >
            {title}
          </button>
        ))}
      </div>
    </section>
  );
}

export function OwnFile() {
  return (
    <>
      <button
        title="You can also drop a file anywhere on the page"
        onClick={() => {
          closeDialog();
          pickFile();
        }}
      >
        Open file…
      </button>
      <button onClick={() => showDialog('paste')}>Paste…</button>
    </>
  );
}

async function openFetched(load: () => Promise<string>, title: string): Promise<void> {
  const text = await importOrNotify(load);
  closeDialog();
  if (text !== null) await openText(text, title);
}

/** Kept at module level: an unreferenced input may be garbage-collected while its picker is open. */
const input = document.createElement('input');
input.type = 'file';
input.multiple = true;
input.onchange = async () => {
  const chosen = [...(input.files ?? [])];
  // Allow the same file to be picked again after an edit.
  input.value = '';
  await (await importOrNotify(() => import('../files/open-files')))?.openFiles(chosen);
};

/** Call it before any `await`: WebKit opens the file picker only within the click or key press itself. */
export const pickFile = (): void => input.click();
