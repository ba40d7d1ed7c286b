/** Who submitted what, according to Gradescope. Its folders carry only a submission's number. */
import { NoText, textOf } from '../../../files/decoded';
import { MAX_METADATA_BYTES } from '../../../share/submission-files';
import { keyOfName, tidy, type Person } from '../names/names';

export interface GradescopeSubmission {
  /** Such as `submission_123`. */
  folder: string;
  /** Several for a group. */
  submitters: Person[];
}

export interface MetadataFile {
  path: string;
  content: Blob | NoText;
}

export type SubmittersByFolder = ReadonlyMap<string, Person[]>;

export const segmentsOf = (path: string): string[] => path.split(/[/\\]/);

/** In an export, the keys are Ruby symbols such as `:name`. */
function fieldOf(record: unknown, key: string): unknown {
  const fields = (record ?? {}) as Record<string, unknown>;
  return fields[`:${key}`] ?? fields[key];
}

function peopleIn(list: unknown): Person[] {
  if (!Array.isArray(list)) return [];
  return list.map((user) => {
    const text = (key: string): string => {
      const value = fieldOf(user, key);
      return typeof value === 'string' ? value : '';
    };
    const ids = [text('email'), text('sid')].map(keyOfName).filter((id) => id !== '');
    return { name: tidy(text('name')), ids };
  });
}

/** Reads the `submission_metadata.json` that Gradescope gives to an autograder. */
export function submittersIn(json: string): Person[] {
  try {
    return peopleIn(fieldOf(JSON.parse(json), 'users'));
  } catch {
    return [];
  }
}

/** Reads each export's `submission_metadata.yml`. */
export async function readMetadata(
  files: readonly MetadataFile[],
): Promise<{ submitters: SubmittersByFolder; warnings: string[] }> {
  const submitters = new Map<string, Person[]>();
  const warnings: string[] = [];
  // A student can upload a file of this name too. Gradescope's own is further out, and wins.
  const depth = ({ path }: MetadataFile): number => segmentsOf(path).length;
  for (const { path, content } of files.toSorted((one, other) => depth(one) - depth(other))) {
    if (submissionAt(path, submitters)) continue;
    try {
      if (content instanceof NoText) throw content;
      const { parse } = await import('yaml');
      // The failsafe schema reads every value as text, so an ID keeps its leading zeros.
      const options = {
        schema: 'failsafe',
        uniqueKeys: false,
        logLevel: 'error',
        maxAliasCount: -1,
      } as const;
      const all: unknown = parse(await textOf(content, MAX_METADATA_BYTES), options);
      for (const [folder, submission] of Object.entries(typeof all === 'object' ? { ...all } : {})) {
        const people = peopleIn(fieldOf(submission, 'submitters'));
        const isNew = /^submission_\d+$/.test(folder) && !submitters.has(folder);
        if (isNew && people.length > 0) submitters.set(folder, people);
      }
    } catch (failure) {
      const [cause] = (failure as Error).message.split(/:?\n/);
      warnings.push(`${path}: ${cause}. Without this file, the uploaders’ names are unknown.`);
    }
  }
  return { submitters, warnings };
}

export function submissionAt(path: string, known: SubmittersByFolder): GradescopeSubmission | undefined {
  const folder = segmentsOf(path).find((segment) => known.has(segment));
  return folder === undefined ? undefined : { folder, submitters: known.get(folder)! };
}
