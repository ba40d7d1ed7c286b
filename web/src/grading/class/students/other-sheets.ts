/** The students on a workbook's other sheets. Their uploads must not go to a listed student with a similar name. */
import { areOfOneKind } from '../names/names';
import { idOfEntry, type ClassList, type ListEntry } from '../class-list/class-list';
import { fitsEntry, ListIndex } from '../class-list/list-index';

export class OtherSheets {
  readonly #sheetNames = new Map<ListEntry, string>();
  readonly #index: ListIndex;

  /** `own` is the index of the class list's own sheet. */
  constructor({ otherSheets = [] }: ClassList, own: ListIndex) {
    for (const { entries, worksheet } of otherSheets) {
      // A sheet for attendance lists the same students again, and a sheet for another section does not.
      const repeated = entries.filter(({ name }) => own.named(name).length > 0);
      const isSameClass = repeated.length > entries.length / 2;

      for (const entry of entries) {
        const isListed =
          own.named(entry.name).some((namesake) => hasSameId(entry, namesake) ?? isSameClass) ||
          own.withId(entry.ids.filter((id) => !isRowNumber(id))).length > 0;
        if (!isListed) this.#sheetNames.set(entry, worksheet!.name);
      }
    }
    this.#index = new ListIndex({ entries: [...this.#sheetNames.keys()], platform: null });
  }

  /** Describes a student who might type one of these texts. With `needsWholeName`, a first name is not enough. */
  whoMightType(texts: readonly string[], needsWholeName: boolean): string | undefined {
    if (this.#sheetNames.size === 0) return undefined;

    const fitting = texts.flatMap((text) => {
      const { name, byId, byName } = this.#index.read(text);
      const similar = needsWholeName ? this.#index.similarTo(name) : this.#index.resembling(name);
      return [...byId, ...byName, ...similar.filter((entry) => fitsEntry(name, entry))];
    });
    return this.#labelOf(fitting[0]);
  }

  /** Names a student whom one of these names fits better than `entry`. */
  betterFit(names: readonly string[], entry: ListEntry): string | undefined {
    return this.#labelOf(names.flatMap((name) => this.#index.betterFits(name, entry))[0]);
  }

  #labelOf(entry: ListEntry | undefined): string | undefined {
    if (!entry) return undefined;

    const id = idOfEntry(entry);
    return `${entry.name}${id && ` (${id})`} on the sheet “${this.#sheetNames.get(entry)}”`;
  }
}

/** A small number may only count a sheet's rows, so two different students can have the same one. */
const isRowNumber = (id: string): boolean => /^\d{1,3}$/.test(id);

/** Undefined if the two rows have no IDs that can be compared. */
function hasSameId(one: ListEntry, other: ListEntry): boolean | undefined {
  const ids = one.ids.filter((id) => !isRowNumber(id));
  if (ids.some((id) => other.ids.includes(id))) return true;
  return ids.some((id) => other.ids.some((own) => areOfOneKind(id, own))) ? false : undefined;
}
