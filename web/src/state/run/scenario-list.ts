import index from '../../../../crate/scenarios/index.json';
import { NEWEST_REVISION, withRevision } from '../../engine/run/revision';
import { noteBundledText } from './bundled-texts';

/** The comparison that a scenario opens with. */
export interface Experiment {
  vary?: string | undefined;
  seeds?: number | undefined;
  measure?: string | undefined;
}

/** A scenario that comes with the page. */
export interface Bundled {
  id: string;
  title: string;
  group: 'Scenarios' | 'Real bugs' | 'Broken rules' | 'Experiments' | 'Course tests';
  /** Its chapter, if it is in the gallery. */
  chapter?: string;
  compare?: Experiment;
  /** Whether it only stays for the links that name it. */
  unlisted?: boolean;
  /** The revision that it opens with, if its story needs an older one. */
  revision?: number;
  /** Its text for a new run. */
  load(): Promise<string>;
  /** The text of its file, which stored runs refer to. */
  loadFile(): Promise<string>;
}

const FOLDER = '../../../../crate/scenarios/';

const files = import.meta.glob<string>(
  [
    '../../../../crate/scenarios/**/*.json',
    '!../../../crate/scenarios/index.json',
    '!../../../crate/scenarios/gallery/*.json',
  ],
  { query: '?raw', import: 'default' },
);

/** In the order of the menu. */
export const scenarios: readonly Bundled[] = index.map(({ id, title, group, chapter, file, ...more }) => ({
  id,
  title,
  group: group as Bundled['group'],
  ...(chapter === undefined ? {} : { chapter }),
  ...(more as Pick<Bundled, 'compare' | 'unlisted' | 'revision'>),
  load: async () => withRevision(await textOf(FOLDER + file), more.revision ?? NEWEST_REVISION),
  loadFile: () => textOf(FOLDER + file),
}));

export function scenario(id: string): Bundled | undefined {
  return scenarios.find((bundled) => bundled.id === id);
}

async function textOf(path: string): Promise<string> {
  const text = await files[path]?.();
  if (text === undefined) throw new Error(`no scenario file at ${path}`);

  noteBundledText(text);
  return text;
}
