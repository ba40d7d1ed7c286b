/** Notices when Python reads a file, by whatever call, through the file's node in Emscripten's file system. */
type Operation = (...args: never[]) => unknown;

/** The part of a node that is used here. */
export interface FileNode {
  node_ops: { setattr(node: FileNode, attributes: { size?: number }): void };
  stream_ops: Record<'read' | 'mmap', (stream: { flags: number }, ...args: never[]) => unknown> &
    Record<string, Operation>;
}

/** `Disk.sync` in disk.py reads with this flag, since that is not the program's doing. */
const O_NOATIME = 0o1000000;

/** Calls `onRead` whenever the file is read, until it is emptied. */
export function watchReads(node: FileNode, onRead: () => void): void {
  const { node_ops, stream_ops } = node;
  let isEmptied = false;
  const watched =
    (name: 'read' | 'mmap'): FileNode['stream_ops']['read'] =>
    (stream, ...args) => {
      if (!isEmptied && (stream.flags & O_NOATIME) === 0) onRead();
      return stream_ops[name](stream, ...args);
    };
  node.stream_ops = { ...stream_ops, read: watched('read'), mmap: watched('mmap') };
  node.node_ops = {
    ...node_ops,
    setattr(own, attributes) {
      isEmptied ||= attributes.size === 0;
      node_ops.setattr(own, attributes);
    },
  };
}
