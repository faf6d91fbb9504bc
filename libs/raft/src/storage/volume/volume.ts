import { join } from '../../platform.js';
import {
  checkOwner,
  identityPath,
  readIdentity,
  removeUnfinishedIdentity,
  writeIdentity,
} from './identity.js';
import type { VolumeLock } from './lock.js';
import { readNotes } from './notes.js';
import { LogImage } from '../log-image.js';
import type {
  LogStore,
  StoredState,
  TornWrite,
  VolumeIdentity,
  VolumeNotes,
} from '../log-store.js';
import { replay } from '../segments/replay.js';
import { endOfContent } from '../segments/sectors.js';
import { SegmentList } from '../segments/segment-list.js';
import { SegmentWriter } from '../segments/segment-writer.js';
import { headerBytes, volumeMark, type SegmentSettings } from '../segments/segment.js';
import { isCode, missing } from '../storage-fault.js';
import type { VolumeFiles } from '../files/volume-files.js';

/**
 * A volume is a directory with
 *   identity.json   the node and cluster that it belongs to; created last, so a volume without it is new
 *   lock            the process that uses the volume; `lock.*` are sockets that show that it runs
 *   notes.json      a rollback, and claims of other clusters; most volumes have none
 *   log/            the segments (segment.ts)
 */
export interface VolumeParts {
  readonly dir: string;
  readonly files: VolumeFiles;
  /** Size of a new segment. */
  readonly segmentBytes: number;
  /** Batches of this size or larger may be written while others are in flight. */
  readonly largeBytes: number;
  /** Returns the incarnation of a new volume. */
  readonly newIncarnation: () => string;
  /** Locks the volume for this process. @throws StorageError `in-use` */
  readonly lock: (files: VolumeFiles, dir: string) => Promise<VolumeLock>;
  /** Absent on simulated disks, which no other process can change. */
  readonly watchForLoss?: LogStore['watchForLoss'];
  readonly isInPlace?: () => Promise<boolean>;
}

export interface Volume {
  readonly identity: VolumeIdentity;
  readonly image: LogImage;
  readonly writer: SegmentWriter;
  readonly cut: TornWrite | null;
  readonly notes: VolumeNotes | null;
  /** The file that preceded the first segment and was compacted. null if the log still has segment 1. */
  readonly droppedSegment: string | null;
}

/** The state that `LogStore.open` returns. */
export function stateOf({ identity, image, cut, notes, droppedSegment }: Volume): StoredState {
  const { hardState, base, commitIndex, entries } = image;
  return {
    identity,
    hardState,
    base,
    commitIndex,
    entries,
    ...(droppedSegment === null ? {} : { droppedFile: droppedSegment }),
    ...(cut === null ? {} : { cut }),
    ...(notes === null ? {} : { notes }),
  };
}

/** Creates the volume, or reads an existing one. When it resolves, all that it returns is durable. */
export async function openVolume(parts: VolumeParts, nodeId: string): Promise<Volume> {
  const identity = await readIdentity(parts.files, parts.dir);
  if (identity === null) return makeVolume(parts, nodeId);
  checkOwner(identity, nodeId, `volume ${parts.dir}`);
  return reopenVolume(parts, identity);
}

async function makeVolume(parts: VolumeParts, nodeId: string): Promise<Volume> {
  const { dir, files, newIncarnation } = parts;
  await files.makeDirectory(logPath(dir));
  await clearUnfinished(parts);
  const identity: VolumeIdentity = { nodeId, incarnation: newIncarnation(), clusterId: null };
  const writer = await SegmentWriter.begin(segmentSettings(parts, identity));
  try {
    await writeIdentity(files, dir, identity);
  } catch (error) {
    // Report why the identity could not be written, not that closing failed too.
    await writer.close().catch(() => undefined);
    throw error;
  }
  return { identity, image: new LogImage(), writer, cut: null, notes: null, droppedSegment: null };
}

/** Removes the files that a crash left while the volume was created. Refuses a volume that holds a log. */
async function clearUnfinished({ dir, files }: VolumeParts): Promise<void> {
  const list = await listSegments(files, dir);
  const first = list.path(1, 'log');
  const used =
    list.last > 1 ||
    (list.last === 1 && endOfContent(await files.read(first), headerBytes) > headerBytes);
  if (used) throw missing(identityPath(dir), `${logPath(dir)} holds a log`);
  await list.removeAll(files);
}

async function reopenVolume(parts: VolumeParts, identity: VolumeIdentity): Promise<Volume> {
  const { dir, files } = parts;
  const settings = segmentSettings(parts, identity);
  const list = await listSegments(files, dir);
  list.checkComplete();
  const notes = await readNotes(files, dir);
  const replayed = await replay(files, list, settings.mark);
  // The names may be in the system's cache only. A leftover file may be the durable copy of one of them, so
  // remove leftovers only when the names are durable.
  await files.syncDirectory(dir);
  await files.syncDirectory(settings.dir);
  await list.removeLeftovers(files);
  await removeUnfinishedIdentity(files, dir);
  const writer = await SegmentWriter.resume(settings, replayed);
  const { image, end } = replayed;
  const file = list.path(end.segment.number, 'log');
  const { position: offset, tornEnd } = end;
  const cut = tornEnd === null ? null : { file, offset, bytes: tornEnd - offset };
  const droppedSegment = list.first === 1 ? null : list.path(list.first - 1, 'log');
  return { identity, image, writer, cut, notes, droppedSegment };
}

export function logPath(dir: string): string {
  return join(dir, 'log');
}

function segmentSettings(parts: VolumeParts, { incarnation }: VolumeIdentity): SegmentSettings {
  const { dir, files, segmentBytes, largeBytes } = parts;
  return { files, dir: logPath(dir), mark: volumeMark(incarnation), segmentBytes, largeBytes };
}

async function listSegments(files: VolumeFiles, dir: string): Promise<SegmentList> {
  const log = logPath(dir);
  try {
    return new SegmentList(log, await files.list(log));
  } catch (error) {
    if (isCode(error, 'ENOENT')) return new SegmentList(log, []);
    throw error;
  }
}
