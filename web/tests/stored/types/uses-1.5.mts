// Release 1.5.0 added two optional fields.
import type { Measurement } from 'raft-playground';

export const readLoad = (measurement: Measurement): boolean | undefined => measurement.has_load;
export const writeLoad = (measurement: Measurement) => (measurement.has_load = true);

export const readSettings = ({ raft }: Measurement): boolean | undefined => raft.by_settings?.is_exact;
