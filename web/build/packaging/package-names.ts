import manifest from '../../package.json' with { type: 'json' };
import earlierVersions from './earlier-versions.json' with { type: 'json' };

const nameOf = (version: string): string => `raft-playground-${version}.tgz`;

export const CURRENT_NAME = nameOf(manifest.version);

/** Handouts and CI files link to earlier names. A static host cannot redirect, so each name gets today's package. */
export const OFFERED_NAMES = [CURRENT_NAME, ...earlierVersions.map(nameOf)];
