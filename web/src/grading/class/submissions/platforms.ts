/** How each learning platform names a student. `crate/uploads` reads their file names. */
import type { UploadPlatform } from '../../../engine/pkg/raft_playground.js';

export type PlatformName = UploadPlatform;

interface Platform {
  /** How an uploader is found on the class list. */
  matchBy: 'number' | 'number and name' | 'username' | 'email' | 'name';
  /** Whether the export writes "leeann" for Ann Lee. */
  joinsNames?: true;
  /** What stays the same for a student, if each assignment's export gives her another key. */
  acrossExports?: 'id' | 'name';
}

export const PLATFORMS: Record<PlatformName, Platform> = {
  Gradescope: { matchBy: 'email' },
  Brightspace: { matchBy: 'name' },
  Blackboard: { matchBy: 'username', acrossExports: 'id' },
  Canvas: { matchBy: 'number', joinsNames: true },

  // Moodle names a group's upload like a student's, with the group's number.
  Moodle: { matchBy: 'number and name', acrossExports: 'name' },
};

export const PLATFORM_NAMES = Object.keys(PLATFORMS) as PlatformName[];
