/**
 * Collects the licences of bundled third-party code from the lock files. So an npm package that ends up in `dist`
 * belongs in `dependencies`. `notices/NAME.txt` has what a package leaves out.
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { outputOf } from './output-of';

interface Component {
  name: string;
  version: string;
  license: string;
  /** Where its licence files are. */
  folder?: string;
  authors: string[];
}

const printed = (program: string, args: string): string => outputOf(program, args.split(' '));

function npmPackages(): Component[] {
  const lock = JSON.parse(readFileSync('package-lock.json', 'utf8')) as {
    packages: Record<string, { version: string; license: string; dev?: true; devOptional?: true }>;
  };
  return Object.entries(lock.packages)
    .filter(([folder, { dev, devOptional }]) => folder && !dev && !devOptional && !folder.includes('@types/'))
    .map(([folder, about]) => ({
      ...about,
      name: folder.split('node_modules/').at(-1)!,
      folder,
      authors: authorsIn(folder),
    }));
}

function authorsIn(folder: string): string[] {
  const { author } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as {
    author?: string | { name: string };
  };
  return author === undefined ? [] : [typeof author === 'string' ? author : author.name];
}

/** The crates that are linked into the cores. */
function crates(): Component[] {
  const target = 'wasm32-unknown-unknown';
  const tree = `tree --quiet --package *playground* --target ${target} --edges normal,no-proc-macro --prefix none --no-dedupe`;
  const linked = printed('cargo', tree).split('\n');
  const { packages } = JSON.parse(
    printed('cargo', `metadata --quiet --format-version 1 --filter-platform ${target}`),
  ) as {
    packages: (Component & { manifest_path: string })[];
  };
  return [
    {
      name: 'rust-std',
      version: printed('rustc', '--version').split(' ')[1]!,
      license: 'MIT OR Apache-2.0',
      authors: ['The Rust Project Developers'],
    },
    ...packages
      .filter(({ name, version }) => linked.includes(`${name} v${version}`))
      .map((crate) => ({ ...crate, folder: dirname(crate.manifest_path) })),
  ];
}

/** Some packages keep their licences in a folder named LICENSES. */
function filesAt(path: string): string[] {
  return statSync(path).isDirectory() ? readdirSync(path).map((file) => join(path, file)) : [path];
}

function textsOf({ name, folder, license, authors }: Component): string[] {
  const notice = `build/packaging/notices/${name.replace('@', '').replace('/', '-')}.txt`;
  const own =
    folder === undefined
      ? []
      : readdirSync(folder)
          .filter((file) => /^(licen[cs]e|copying|notice)/i.test(file))
          .flatMap((file) => filesAt(join(folder, file)));
  const files = [...own, notice].filter((file) => existsSync(file));
  if (files.length === 0 && /^MIT($| OR)/.test(license) && authors.length > 0)
    return [
      `Copyright (c) ${authors.join(', ')}. The terms are those of the MIT License in the file LICENSE.`,
    ];
  if (files.length === 0) throw new Error(`${name} has no licence file: put the text into web/${notice}`);
  return files.map((file) => readFileSync(file, 'utf8').trim());
}

/** A list of all components, then each distinct licence text with the components that it covers. */
export function thirdPartyLicences(): string {
  const components = [...npmPackages(), ...crates()];
  const covered = new Map<string, string[]>();
  for (const component of components)
    for (const text of textsOf(component)) covered.set(text, [...(covered.get(text) ?? []), component.name]);
  const rule = '='.repeat(80);
  return [
    'Raft Playground is built with the following software. The licence texts follow the list.\n',
    ...components.map(({ name, version, license }) => `${name} ${version}: ${license}`),
    ...[...covered].map(([text, names]) => `\n${rule}\n${names.join(', ')}\n${rule}\n\n${text}\n`),
  ].join('\n');
}
