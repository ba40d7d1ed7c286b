/** Row layout: one line per replica, then one per client that is shown. */
import { addressName } from '../engine/protocol/packed';
import { CLIENT_BASE } from '../engine/protocol/protocol';

export interface Row {
  /** The address used in packed records. */
  address: number;
  name: string;
  y: number;
}

export interface Rows {
  rows: readonly Row[];
  replicas: number;
  /** How many clients the run has, with those that have no row. */
  clients: number;
  /** The distance between rows. */
  pitch: number;
  height: number;
}

const MIN_ROW_HEIGHT = 26;
const MAX_ROW_HEIGHT = 58;

const upTo = (length: number): number[] => Array.from({ length }, (_, i) => i);

/** Spreads the rows over `height`, and exceeds it if they do not fit. */
export function rowsOf(
  replicas: number,
  clients: number,
  height: number,
  isShown: (client: number) => boolean = () => true,
): Rows {
  const addresses = [
    ...upTo(replicas),
    ...upTo(clients).flatMap((k) => (isShown(k) ? [CLIENT_BASE + k] : [])),
  ];
  const count = addresses.length;
  const pitch = Math.min(Math.max(height / Math.max(count, 1), MIN_ROW_HEIGHT), MAX_ROW_HEIGHT);
  const rows = addresses.map((address, i) => ({ address, name: addressName(address), y: (i + 0.5) * pitch }));
  return { rows, replicas, clients, pitch, height: Math.max(count * pitch, height) };
}

/** The row index of an address. */
export const rowOf = ({ rows }: Rows, address: number): number =>
  address < CLIENT_BASE ? address : rows.findIndex((row) => row.address === address);

/** The row at `y`; −1 for none. */
export function rowAt({ rows, pitch }: Rows, y: number): number {
  const row = Math.floor(y / pitch);
  return row >= 0 && row < rows.length ? row : -1;
}
