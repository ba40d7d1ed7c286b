/** How a command declares its options. `about` is a phrase in lower case, for the help and the manual. */

export interface Option<Type extends 'flag' | 'value' | 'list' = 'flag' | 'value' | 'list'> {
  type: Type;
  about: string;
  /** Stands for the value in the help, such as FILE. */
  placeholder?: string;
  /** The value names a file that the command reads. */
  isInput?: boolean;
  /** The value names a file that the command writes. */
  isOutput?: boolean;
  /** The heading under which the help lists it. */
  group?: string;
  isHidden?: boolean;
}

export type Options = Record<string, Option>;

interface Types {
  flag: boolean;
  value: string;
  list: string[];
}

/** Only the options that the user gave are present. */
export type Values<Declared extends Options> = { [Name in keyof Declared]?: Types[Declared[Name]['type']] };

export const flag = (about: string): Option<'flag'> => ({ type: 'flag', about });

export const value = (placeholder: string, about: string): Option<'value'> => ({
  type: 'value',
  placeholder,
  about,
});

/** An option that can be given several times. */
export const list = (placeholder: string, about: string): Option<'list'> => ({
  type: 'list',
  placeholder,
  about: `${about} (repeatable)`,
});

/** A file that the command reads. No output may overwrite it. */
export const input = (about: string): Option<'value'> => ({ ...value('FILE', about), isInput: true });

export const inputs = (about: string): Option<'list'> => ({ ...list('FILE', about), isInput: true });

/** A file that the command writes. `overwrite.ts` checks it before the command starts. */
export const output = (about: string): Option<'value'> => ({ ...value('FILE', about), isOutput: true });

export const hidden = <One extends Option>(option: One): One => ({ ...option, isHidden: true });

export const grouped = <Declared extends Options>(group: string, options: Declared): Declared =>
  Object.fromEntries(
    Object.entries(options).map(([name, option]) => [name, { ...option, group }]),
  ) as Declared;
