/**
 * The files of one process in Go, behind WASI's calls. They are for log files, and start empty in each life: the lab runs
 * `init` once, and we run it at each restart. The Raft's real folder may hold any path, so writing creates what is missing.
 */
import type { Memory } from './memory';

/** WASI's error numbers. */
export const [SUCCESS, NOT_SUPPORTED] = [0, 52];
const [BAD_FILE, EXISTS, INVALID, IS_FOLDER, NOT_FOUND, NOT_A_FOLDER, NOT_EMPTY] = [
  8, 20, 28, 31, 44, 54, 55,
];

/** WASI's flags of `path_open`, and its types of file. */
const [CREATES, ONLY_FOLDER, EXCLUSIVE, TRUNCATES] = [1, 2, 4, 8];
const [APPENDS, RIGHT_TO_WRITE] = [1, 64n];
const [FOLDER, FILE] = [3, 4];
const [STAT_SIZE, ENTRY_SIZE] = [64, 24];

/** Descriptors below it are standard input, output and error. */
export const ROOT = 3;

/** Beyond these bytes, a write only makes its file longer, and the file cannot be read any more. */
const MAX_BYTES = 16 << 20;
const MAX_PATHS = 10_000;

interface Node {
  /** `FOLDER` or `FILE`. */
  type: number;
  inode: number;
  size: number;
  /** Null once a write was dropped. Bytes after its end are 0. */
  data: Uint8Array | null;
}

interface Open {
  path: string;
  node: Node;
  position: number;
  appends: boolean;
}

const encoder = new TextEncoder();

const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));

export class Files {
  readonly #memory: Memory;
  /** By paths such as "/tmp/raft.log". The root is "". */
  readonly #nodes = new Map<string, Node>();
  readonly #open = new Map<number, Open>();
  #lastDescriptor = ROOT;
  #lastInode = 0;
  #bytes = 0;

  constructor(memory: Memory) {
    this.#memory = memory;
    this.#create('/tmp', FOLDER);
    this.#create('/dev/null', FILE);
    for (let file = 0; file <= ROOT; file++) {
      const path = file === ROOT ? '' : '/dev/null';
      this.#open.set(file, { path, node: this.#nodes.get(path)!, position: 0, appends: false });
    }
  }

  /** All but `fd_read` and `fd_write`, which the process shares with its standard streams. */
  calls() {
    const memory = this.#memory;
    const opened =
      <Rest extends unknown[]>(call: (open: Open, ...rest: Rest) => number) =>
      (file: number, ...rest: Rest): number => {
        const open = this.#open.get(file);
        return open ? call(open, ...rest) : BAD_FILE;
      };
    const found = (path: string, call: (node: Node, path: string) => number): number => {
      const node = this.#nodes.get(path);
      return node ? call(node, path) : NOT_FOUND;
    };
    const remove = (type: number, otherwise: number) =>
      opened((folder, at: number, size: number) =>
        found(this.#path(folder, at, size), (node, path) =>
          node.type === type ? this.#remove(path) : otherwise,
        ),
      );
    return {
      fd_prestat_get: (file: number, at: number) =>
        file === ROOT ? (memory.put(at, 0, 1), SUCCESS) : BAD_FILE,
      fd_prestat_dir_name: (_file: number, at: number) => (
        memory.bytes(at, 1).set(encoder.encode('/')),
        SUCCESS
      ),
      fd_fdstat_get: (_file: number, at: number) => (memory.put(at, 0, 0, 0, 0, 0, 0), SUCCESS),
      fd_close: (file: number) => (file <= ROOT || this.#open.delete(file) ? SUCCESS : BAD_FILE),
      fd_sync: () => SUCCESS,
      fd_filestat_get: opened(({ node }, at: number) => this.#stat(node, at)),
      fd_filestat_set_size: opened(({ node }, size: bigint) => this.#truncate(node, Number(size))),
      fd_seek: opened((open, offset: bigint, whence: number, at: number) => {
        const position = ([0, open.position, open.node.size][whence] ?? NaN) + Number(offset);
        if (!(position >= 0)) return INVALID;
        memory.view.setBigUint64(at, BigInt((open.position = position)), true);
        return SUCCESS;
      }),
      fd_pread: opened((open, vectors: number, _count: number, offset: bigint, at: number) =>
        this.#read({ ...open, position: Number(offset) }, vectors, at),
      ),
      fd_pwrite: opened((open, vectors: number, _count: number, offset: bigint, at: number) =>
        this.#write({ ...open, position: Number(offset) }, vectors, at),
      ),
      fd_readdir: opened((open, at: number, size: number, first: bigint, written: number) =>
        this.#list(open, memory.bytes(at, size), Number(first), written),
      ),
      path_open: opened((folder, ...[, at, size, flags, rights, , mode, result]: OpenArguments) =>
        this.#openPath(this.#path(folder, at, size), flags, rights, mode, result),
      ),
      path_create_directory: opened((folder, at: number, size: number) => {
        const path = this.#path(folder, at, size);
        return this.#nodes.has(path) ? EXISTS : this.#create(path, FOLDER);
      }),
      path_filestat_get: opened((folder, _flags: number, at: number, size: number, result: number) =>
        found(this.#path(folder, at, size), (node) => this.#stat(node, result)),
      ),
      path_filestat_set_times: opened((folder, _flags: number, at: number, size: number) =>
        found(this.#path(folder, at, size), () => SUCCESS),
      ),
      path_readlink: opened((folder, at: number, size: number) =>
        found(this.#path(folder, at, size), () => INVALID),
      ),
      path_unlink_file: remove(FILE, IS_FOLDER),
      path_remove_directory: remove(FOLDER, NOT_A_FOLDER),
      path_rename: opened((folder, at: number, size: number, other: number, to: number, toSize: number) =>
        found(this.#path(folder, at, size), (node, from) =>
          opened((target) => this.#rename(node, from, this.#path(target, to, toSize)))(other),
        ),
      ),
    };
  }

  read(file: number, vectors: number, result: number): number {
    const open = this.#open.get(file);
    return open ? this.#read(open, vectors, result) : BAD_FILE;
  }

  write(file: number, vectors: number, result: number): number {
    const open = this.#open.get(file);
    return open ? this.#write(open, vectors, result) : BAD_FILE;
  }

  #path(folder: Open, at: number, size: number): string {
    let { path } = folder;
    for (const name of this.#memory.text(at, size).split('/'))
      if (name === '..') path = parentOf(path);
      else if (name !== '' && name !== '.') path += `/${name}`;
    return path;
  }

  #below(folder: string): string[] {
    return [...this.#nodes.keys()].filter((path) => path.startsWith(`${folder}/`));
  }

  /** Also creates the folders above it. */
  #create(path: string, type: number): number {
    const missing: string[] = [];
    let above = path;
    for (; !this.#nodes.has(above) && missing.at(-1) !== ''; above = parentOf(above)) missing.push(above);
    if (above !== path && this.#nodes.get(above)?.type === FILE) return NOT_A_FOLDER;
    if (this.#nodes.size + missing.length > MAX_PATHS) return NOT_SUPPORTED;
    for (const one of missing) {
      const inode = ++this.#lastInode;
      this.#nodes.set(one, { type: one === path ? type : FOLDER, inode, size: 0, data: new Uint8Array() });
    }
    return SUCCESS;
  }

  #openPath(path: string, flags: number, rights: bigint, mode: number, result: number): number {
    const writes = (rights & RIGHT_TO_WRITE) !== 0n;
    if (!this.#nodes.has(path)) {
      const error = writes || flags & CREATES ? this.#create(path, FILE) : NOT_FOUND;
      if (error !== SUCCESS) return error;
    } else if (flags & CREATES && flags & EXCLUSIVE) return EXISTS;
    const node = this.#nodes.get(path)!;
    if (node.type === FOLDER && writes) return IS_FOLDER;
    if (node.type === FILE && flags & ONLY_FOLDER) return NOT_A_FOLDER;
    if (flags & TRUNCATES) this.#truncate(node, 0);
    this.#open.set(++this.#lastDescriptor, { path, node, position: 0, appends: (mode & APPENDS) !== 0 });
    this.#memory.put(result, this.#lastDescriptor);
    return SUCCESS;
  }

  #remove(path: string): number {
    const node = this.#nodes.get(path)!;
    if (path === '' || (node.type === FOLDER && this.#below(path).length > 0)) return NOT_EMPTY;
    this.#drop(node);
    this.#nodes.delete(path);
    return SUCCESS;
  }

  #rename(node: Node, from: string, to: string): number {
    if (from === to) return SUCCESS;
    if (to.startsWith(`${from}/`)) return INVALID;
    const old = this.#nodes.get(to);
    if (old && old.type !== node.type) return old.type === FOLDER ? IS_FOLDER : NOT_A_FOLDER;
    const error = old ? this.#remove(to) : this.#create(to, node.type);
    if (error !== SUCCESS) return error;
    for (const path of [from, ...this.#below(from)]) {
      this.#nodes.set(to + path.slice(from.length), this.#nodes.get(path)!);
      this.#nodes.delete(path);
    }
    return SUCCESS;
  }

  #drop(node: Node): void {
    this.#bytes -= node.data?.length ?? 0;
    node.data = null;
  }

  #truncate(node: Node, size: number): number {
    if (size === 0) node.data ??= new Uint8Array();
    node.data?.fill(0, size);
    node.size = size;
    return SUCCESS;
  }

  #read(open: Open, vectors: number, result: number): number {
    const { node, position } = open;
    if (node.type === FOLDER) return IS_FOLDER;
    if (node.data === null) return NOT_SUPPORTED;
    const target = this.#memory.vector(vectors).subarray(0, Math.max(0, node.size - position));
    target.fill(0).set(node.data.subarray(position, position + target.length));
    open.position += target.length;
    this.#memory.put(result, target.length);
    return SUCCESS;
  }

  #write(open: Open, vectors: number, result: number): number {
    const { node } = open;
    const bytes = this.#memory.vector(vectors);
    this.#memory.put(result, bytes.length);
    if (open.path === '/dev/null') return SUCCESS;
    const start = open.appends ? node.size : open.position;
    open.position = start + bytes.length;
    node.size = Math.max(node.size, open.position);
    const old = node.data;
    if (old !== null && open.position > old.length) {
      this.#drop(node);
      if (this.#bytes + 2 * open.position > MAX_BYTES) return SUCCESS;
      node.data = new Uint8Array(2 * open.position);
      node.data.set(old);
      this.#bytes += node.data.length;
    }
    node.data?.set(bytes, start);
    return SUCCESS;
  }

  #stat({ type, inode, size }: Node, at: number): number {
    this.#memory.bytes(at, STAT_SIZE).fill(0);
    this.#memory.put(at + 8, inode, 0, type, 0, 1, 0, size % 2 ** 32, Math.floor(size / 2 ** 32));
    return SUCCESS;
  }

  /** Writes as many whole entries as fit. Each begins with the number of the next one. */
  #list({ path, node }: Open, target: Uint8Array, first: number, result: number): number {
    if (node.type !== FOLDER) return NOT_A_FOLDER;
    const children = this.#below(path).filter((one) => parentOf(one) === path);
    let used = 0;
    for (let nth = first; nth < children.length; nth++) {
      const { inode, type } = this.#nodes.get(children[nth]!)!;
      const name = encoder.encode(children[nth]!.slice(path.length + 1));
      if (used + ENTRY_SIZE + name.length > target.length) break;
      this.#memory.put(target.byteOffset + used, nth + 1, 0, inode, 0, name.length, type);
      target.set(name, used + ENTRY_SIZE);
      used += ENTRY_SIZE + name.length;
    }
    this.#memory.put(result, used);
    return SUCCESS;
  }
}

type OpenArguments = [
  lookup: number,
  path: number,
  size: number,
  flags: number,
  rights: bigint,
  inherited: bigint,
  mode: number,
  result: number,
];
