// The folder of udp-cluster.mjs, which has one state file for each replica.

import { createHash, randomBytes, randomInt } from 'node:crypto';
import fs from 'node:fs';
import { dirname, join } from 'node:path';
import {
  DamagedFile,
  createState,
  decodeHeader,
  migrateState,
  needsMigration,
  positionOf,
  readStart,
  readWrites,
  replaceAtomically,
  syncFolder,
} from './state-file.mjs';

/** Messages name their sender and receiver by four hex digits. People see the replicas as S1, S2 and S3. */
export const REPLICAS = ['0001', '0002', '0003'];
export const nameOf = (id) => `S${Number(id)}`;
export const fileOf = (folder, id) => join(folder, `${nameOf(id)}.jsonl`);

/**
 * This file says that the cluster has been created, and has its ID. Without it, losing all state files would create a new
 * cluster, and two files of another cluster would outvote the third. Release 1.2.0 left it empty.
 *
 * Each further line has a position that a replica has reached. Every backup has this file, so a restore of the
 * whole folder also restores those positions.
 */
const CREATED = 'raft-example.created';
const REACHED = /^(?<name>S\d) reached term (?<term>\d+)(?:, index (?<lastIndex>\d+))?/gm;

/** That file's name until every state file has a header. */
const CREATING = 'raft-example.creating';

/** This file has the ID of the process that uses the folder. */
const LOCK = 'raft-example.lock';
const CLAIM = /^raft-example\.lock\.(?<pid>\d+)-\w+$/;
const CLAIM_ATTEMPTS = 40;
const MAX_CLAIM_DELAY_MS = 100;

/** The locks and claims that this process has written. A restarted container gives it the ID of its predecessor. */
const ownFiles = new Set();

/**
 * Creates the cluster's files, or migrates those of earlier releases. Continues if that was interrupted. Returns the
 * cluster's ID. Only a new cluster gets `sessions_kept`.
 */
export function prepareFiles(folder, sessions_kept) {
  const files = REPLICAS.map((replica) => inspect(folder, replica));
  const isCreated = fs.existsSync(join(folder, CREATED));
  const isNew = !isCreated && files.every(({ isUnused }) => isUnused);
  const oldFiles = isCreated
    ? []
    : files.filter(({ file, isReadable }) => isReadable && needsMigration(file));

  const idFile = join(folder, isCreated ? CREATED : CREATING);
  let cluster = idIn(readIfPresent(idFile));
  if (cluster === undefined) {
    const withHeader = files.filter(({ header }) => header?.cluster !== undefined);
    const filesToCompare = isHalfMigrated(withHeader, oldFiles) ? withHeader : [...withHeader, ...oldFiles];
    cluster = sharedId(filesToCompare, idFile) ?? randomBytes(8).toString('hex');

    // A single file may be a stray one, and the cluster cannot start from it anyway.
    if (!isNew && withHeader.length < 2 && oldFiles.length === 0) return cluster;
    replaceAtomically(idFile, (descriptor) => fs.writeFileSync(descriptor, `${cluster}\n`));
  }
  if (isCreated) {
    checkId(cluster, files, idFile);
    return cluster;
  }

  if (isNew) for (const { file, replica } of files) createState(file, { cluster, replica, sessions_kept });
  for (const { file, replica } of oldFiles) migrateState(file, { cluster, replica });

  // As long as one file has no header, someone may still put back its intact version of release 1.1.0.
  if (REPLICAS.every((replica) => inspect(folder, replica).header !== undefined)) {
    fs.renameSync(idFile, join(folder, CREATED));
    syncFolder(folder);
    syncFolder(dirname(folder));
  }
  return cluster;
}

const idIn = (text) => /\b[\da-f]{16}\b/.exec(text)?.[0];

/** Records the position of a replica that has stopped. A damaged or older file keeps its earlier position. */
export function recordStop(folder, owner) {
  const position = intactPosition(folder, owner);
  if (position !== undefined) advance(folder, owner, position);
}

/**
 * Records that a running replica has stored this term. A power failure leaves no time to record a stop. But each start
 * brings a new term, so every copy of the stopped store is behind this position.
 */
export function recordTerm(folder, owner, term) {
  advance(folder, owner, { term, lastIndex: 0 });
}

function advance(folder, owner, position) {
  if (!isBehind(position, recordedPosition(folder, owner))) setPosition(folder, owner, position);
}

/** Why a replica must not start, if its file is an older copy. Such a replica has forgotten votes or puts. */
export function whyOutdated(folder, owner) {
  const reached = recordedPosition(folder, owner);
  const position = reached && intactPosition(folder, owner);
  if (position === undefined || !isBehind(position, reached)) return undefined;

  return (
    `${fileOf(folder, owner.replica)} is an older copy: it ends at ${positionText(position)}, ` +
    `but the replica had reached ${positionText(reached)}.`
  );
}

/** The replicas whose intact file has a less up-to-date log than another one (§5.4.1). */
export function replicasBehind(folder, cluster) {
  const positions = REPLICAS.map((replica) => intactPosition(folder, { cluster, replica }));
  const isNewer = (one, other) => (one.lastTerm - other.lastTerm || one.lastIndex - other.lastIndex) > 0;

  return REPLICAS.filter(
    (_, nth) => positions[nth] && positions.some((other) => other && isNewer(other, positions[nth])),
  );
}

const positionText = ({ term, lastIndex }) =>
  lastIndex === 0 ? `term ${term}` : `term ${term}, index ${lastIndex}`;

/** The leader of a later term may have shortened the log. */
function isBehind({ term, lastIndex }, reached) {
  if (reached === undefined) return false;
  return term === reached.term ? lastIndex < reached.lastIndex : term < reached.term;
}

function intactPosition(folder, owner) {
  try {
    return positionOf(fileOf(folder, owner.replica), owner);
  } catch (error) {
    // The replica reports the problem when it starts.
    if (error instanceof DamagedFile || error.code !== undefined) return undefined;
    throw error;
  }
}

/** The recorded positions by the replicas' names, or `undefined` unless the folder names this cluster. */
function positionsIn(folder, cluster) {
  const text = readIfPresent(join(folder, CREATED));
  if (idIn(text) !== cluster) return undefined;

  const positions = new Map();
  for (const { groups } of text.matchAll(REACHED)) {
    positions.set(groups.name, { term: Number(groups.term), lastIndex: Number(groups.lastIndex ?? 0) });
  }
  return positions;
}

const recordedPosition = (folder, { cluster, replica }) => positionsIn(folder, cluster)?.get(nameOf(replica));

function setPosition(folder, { cluster, replica }, position) {
  const positions = positionsIn(folder, cluster);
  if (positions === undefined) return;
  positions.set(nameOf(replica), position);

  const lines = [...positions].map(([name, reached]) => `${name} reached ${positionText(reached)}\n`);
  const text = `${cluster}\n${lines.sort().join('')}`;
  replaceAtomically(join(folder, CREATED), (descriptor) => fs.writeFileSync(descriptor, text));
}

/** How many sessions the cluster keeps. Files of release 1.9 and earlier do not say, and have the library's default. */
export function sessionsKeptIn(folder) {
  const headers = REPLICAS.map((replica) => inspect(folder, replica).header);
  const numbers = headers.map((header) => header?.sessions_kept ?? header?.join?.sessions_kept);
  return numbers.find((number) => number !== undefined) ?? 64;
}

/** If all files agree with each other, the folder's ID may be what is wrong. Only the user can know which to trust. */
function checkId(cluster, files, idFile) {
  const [id, ...others] = files.map(({ header }) => header?.cluster);
  if (id === undefined || id === cluster || others.some((other) => other !== id)) return;

  throw new Error(
    `${idFile} names cluster ${cluster}, but the three state files agree with each other on cluster ${id}. ` +
      `If they belong here, write ${id} into that file.`,
  );
}

/** Whether release 1.2.0 has migrated only some files of one cluster. The others have no ID, so their logs must show that. */
function isHalfMigrated(withHeader, oldFiles) {
  if (withHeader.length === 0 || oldFiles.length === 0) return false;

  const migratedLogs = withHeader.map(summarizeLog);
  const oldLogs = oldFiles.map(summarizeLog);

  // A majority has every committed entry, unless it is foreign. Then it would overwrite the end of the old log.
  const isMajority = withHeader.length > REPLICAS.length / 2;
  if (isMajority && migratedLogs.every((log) => log.length < oldLogs[0].length)) return false;

  return oldLogs.every((old) => migratedLogs.every((migrated) => hasSameHistory(old, migrated)));
}

/** One log must be a prefix of the other. All clusters start alike, so that prefix must include the first old put. */
function hasSameHistory(old, migrated) {
  const firstPut = old.findIndex(({ isPut }) => isPut);
  const prefix = old.slice(0, migrated.length);
  return firstPut < prefix.length && prefix.every(({ hash }, position) => hash === migrated[position].hash);
}

/** A file's log, with hashes instead of values, which may be large. */
function summarizeLog({ file, header }) {
  const log = [];

  for (const { from, entries = [] } of readWrites(file, header)) {
    if (from !== undefined) log.splice(from - 1);
    for (const entry of entries) {
      const hash = createHash('sha256').update(JSON.stringify(entry)).digest('base64');
      log.push({ hash, isPut: entry.value !== undefined });
    }
  }
  return log;
}

/** The cluster that all these files name. If they differ, a majority does not prove which of them belong here. */
function sharedId(files, idFile) {
  const ids = files.map(({ header }) => header?.cluster);
  if (new Set(ids).size <= 1) return ids[0];

  const origins = files.map(
    ({ replica, header }) =>
      `${nameOf(replica)} is from ${header ? `cluster ${header.cluster}` : 'release 1.1.0'}`,
  );
  throw new Error(
    `Its files do not name the same cluster: ${origins.join(', ')}. ` +
      `Move away the files that do not belong here, or write this folder's cluster ID into ${idFile}.`,
  );
}

function inspect(folder, replica) {
  const file = fileOf(folder, replica);
  try {
    const bytes = readStart(file);
    const header = decodeHeader(bytes);
    return { file, replica, header, isReadable: true, isUnused: bytes.length === 0 || header?.length === 0 };
  } catch (error) {
    // The replica reports the problem when it starts, and the others run without it.
    return { file, replica, isReadable: false, isUnused: error.cause?.code === 'ENOENT' };
  }
}

/** Reads a small file of ASCII text. PowerShell saves such a file as UTF-16, which adds zeros. */
function readIfPresent(file) {
  try {
    return fs.readFileSync(file, 'utf8').replaceAll('\0', '');
  } catch (error) {
    if (error.code === 'ENOENT') return '';
    throw error;
  }
}

/** Gives a replica an empty file. Keeps the old one, if there is one, and returns its new name. */
export function replaceFile(folder, owner) {
  const file = fileOf(folder, owner.replica);

  let kept;
  if (fs.existsSync(file)) {
    let number = 1;
    while (fs.existsSync(`${file}.old-${number}`)) number++;
    kept = `${file}.old-${number}`;
    fs.renameSync(file, kept);
  }

  createState(file, owner);
  setPosition(folder, owner, { term: 0, lastIndex: 0 });
  return kept;
}

/**
 * Two clusters that wrote to the same files would destroy each other's logs. Returns the function that unlocks the folder.
 *
 * A killed cluster leaves its lock behind, and checking and replacing that lock are two steps. So each start first writes
 * a claim with a name of its own, and goes on only if it sees no other. Of two starts, at least one sees the other's.
 */
export function lockFolder(folder) {
  // This process must recognize its own lock under any name of the folder.
  const lock = join(fs.realpathSync(folder), LOCK);
  const claim = `${lock}.${process.pid}-${randomBytes(8).toString('hex')}`;
  const inUse = (file) => new Error(`Another cluster is using it. If that is not so, delete ${file}.`);

  for (let attempt = 1; ; attempt++) {
    try {
      ownFiles.add(claim);
      fs.writeFileSync(claim, String(process.pid));

      // A claim turns into the lock, so we must look at the claims first.
      const rival = liveClaims(dirname(lock)).find((other) => other !== claim);
      if (isHeld(lock, Number(readIfPresent(lock)))) throw inUse(lock);

      if (rival === undefined) {
        fs.renameSync(claim, lock);
        return holdUntilExit(lock);
      }
      if (attempt === CLAIM_ATTEMPTS) throw inUse(rival);
    } finally {
      fs.rmSync(claim, { force: true });
    }

    // Both starts may have withdrawn. As in an election, a random delay lets one of them win next time.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, randomInt(MAX_CLAIM_DELAY_MS));
  }
}

function holdUntilExit(lock) {
  function unlock() {
    process.off('exit', unlock);
    ownFiles.delete(lock);

    // The folder may have been replaced by one that another cluster now uses.
    if (Number(readIfPresent(lock)) === process.pid) fs.rmSync(lock, { force: true });
  }

  ownFiles.add(lock);
  process.on('exit', unlock);
  return unlock;
}

/** The claims of running processes. Removes the others, which is safe because their names are never used again. */
function liveClaims(folder) {
  const claims = [];

  for (const name of fs.readdirSync(folder)) {
    const pid = CLAIM.exec(name)?.groups.pid;
    if (pid === undefined) continue;

    const claim = join(folder, name);
    if (isHeld(claim, Number(pid))) claims.push(claim);
    else fs.rmSync(claim, { force: true });
  }
  return claims;
}

/** Whether the process that wrote a lock or a claim is still running. */
function isHeld(file, pid) {
  if (pid === process.pid) return ownFiles.has(file);

  try {
    // Signal 0 only checks that the process exists.
    return pid > 0 && process.kill(pid, 0);
  } catch (error) {
    // We may not signal another user's process.
    return error.code === 'EPERM';
  }
}
