import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { removeFile, retryWhileOpen } from '@quorate/system';
import { z } from 'zod';
import { messageOf, SupervisorError } from '../errors.js';
import { Place, PlaceId } from './place.js';

const Layout = z.object({ version: z.literal(1), nodes: z.array(Place).min(1) });

/** The decisions of a recovery. They are stored before the first volume changes, and removed before the first node starts. */
const RecoveryPlan = z.object({
  version: z.literal(1),
  survivor: PlaceId,
  /** The members that join the survivor with empty volumes. */
  rejoin: z.array(PlaceId),
  /** The members that were learners, which may include the survivor. */
  learners: z.array(PlaceId).default([]),
  /** The folder in `old-volumes/` that receives all other volumes. */
  folder: PlaceId,
});
export type RecoveryPlan = z.infer<typeof RecoveryPlan>;

/**
 * A data directory has the file `cluster.json`, which lists the nodes, and their volumes in `volumes/`. The file
 * is written before the first volume is created and removed after the last one. So volumes without this file
 * were not created by a supervisor, and are never changed. A recovery adds `old-volumes/`, and `recovery.json` while it runs.
 */
export class DataDirectory {
  readonly #file: string;
  readonly #volumes: string;
  readonly #oldVolumes: string;
  readonly planFile: string;

  constructor(readonly path: string) {
    mkdirSync(path, { recursive: true });
    this.#file = join(path, 'cluster.json');
    this.#volumes = join(path, 'volumes');
    this.#oldVolumes = join(path, 'old-volumes');
    this.planFile = join(path, 'recovery.json');
  }

  volumeOf(id: string): string {
    return join(this.#volumes, id);
  }

  /** The nodes of this directory. Empty for a new directory. */
  load(): Place[] {
    const advice = 'Correct it, or start with --fresh, which deletes all data.';
    const layout = readJson(this.#file, Layout, advice);
    if (!layout) this.#refuseForeignVolumes();
    return layout?.nodes ?? [];
  }

  save(nodes: readonly Place[]): void {
    writeJson(this.#file, { version: 1, nodes });
  }

  /** The plan of an unfinished recovery; null if there is none. */
  loadPlan(): RecoveryPlan | null {
    return readJson(
      this.planFile,
      RecoveryPlan,
      'Correct it, or delete it to abandon the recovery.',
    );
  }

  savePlan(plan: RecoveryPlan): void {
    writeJson(this.planFile, plan);
  }

  removePlan(): void {
    remove(this.planFile);
  }

  /** Where this recovery keeps the other volumes. */
  oldVolumesOf({ folder }: RecoveryPlan): string {
    return join(this.#oldVolumes, folder);
  }

  /** Does nothing if the node has no volume, so an interrupted recovery can repeat it. */
  moveAside(id: string, plan: RecoveryPlan): void {
    if (!existsSync(this.volumeOf(id))) return;
    const target = this.oldVolumesOf(plan);
    mkdirSync(target, { recursive: true });
    retryWhileOpen(() => renameSync(this.volumeOf(id), join(target, id)));
  }

  /** Removes `cluster.json`, all volumes, and what a recovery has left. Keeps other files. */
  empty(): void {
    if (!existsSync(this.#file)) {
      this.#refuseForeignVolumes();
      return;
    }
    this.removePlan();
    remove(this.#oldVolumes);
    remove(this.#volumes);
    remove(this.#file);
  }

  emptyVolume(id: string): void {
    remove(this.volumeOf(id));
  }

  #refuseForeignVolumes(): void {
    if (!existsSync(this.#volumes)) return;
    throw new SupervisorError(
      'data-directory',
      `${this.#volumes} exists, but ${this.#file} does not, so the supervisor did not create these ` +
        'volumes. Move them away, or choose another directory with --data-dir.',
    );
  }
}

/** Replaces a file atomically: after a crash it has the old content or the new one. */
export function writeJson(file: string, value: unknown): void {
  const written = `${file}.new`;
  writeFileSync(written, `${JSON.stringify(value, null, 2)}\n`, { flush: true });
  retryWhileOpen(() => renameSync(written, file));
}

/** Removes a file or a directory, if it exists. Follows no link. */
function remove(path: string): void {
  if (lstatSync(path, { throwIfNoEntry: false })?.isDirectory()) {
    for (const name of readdirSync(path)) remove(join(path, name));
    retryWhileOpen(() => rmdirSync(path));
  } else removeFile(path);
}

/**
 * Returns null if the file does not exist.
 * @param advice what to do if the file is invalid, for the error message
 */
export function readJson<T>(file: string, schema: z.ZodType<T>, advice: string): T | null {
  if (!existsSync(file)) return null;
  try {
    return schema.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch (error) {
    const reason = error instanceof z.ZodError ? z.prettifyError(error) : messageOf(error);
    throw new SupervisorError('data-directory', `${file} is invalid. ${advice}\n${reason}`);
  }
}

/** Adds advice to a file system error about the data directory, its parents or its files. Returns other errors unchanged. */
export function explainFileError(error: unknown, dataDir: string): unknown {
  const path = error instanceof Error && 'path' in error ? String(error.path) : null;
  if (path === null || !(path.startsWith(dataDir) || dataDir.startsWith(path))) return error;
  return new SupervisorError(
    'data-directory',
    `Cannot use the data directory ${dataDir} (${messageOf(error)}). ` +
      'Make it a directory that this user can write to, or choose another one with --data-dir.',
  );
}
