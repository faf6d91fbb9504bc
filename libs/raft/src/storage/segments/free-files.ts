import { join } from '../../platform.js';
import { removeIfThere } from '../files/if-there.js';
import type { VolumeFile, VolumeFiles } from '../files/volume-files.js';
import { attempt, isCode, storageFault } from '../storage-fault.js';
import { segmentName } from './segment.js';
import type { SegmentHeader } from './segment.js';

export interface StoredSegment extends SegmentHeader {
  /** Found when the log was read. Such a file is not reused. */
  readonly hasRaisedSeal?: boolean;
}

/**
 * The files of removed segments, which new segments reuse. Filling new files with zeros would cost the disk as
 * much as writing the log.
 */
export class FreeFiles {
  private readonly files: VolumeFiles;
  private readonly dir: string;
  private readonly segmentBytes: number;
  private paths: readonly string[] = [];

  constructor(files: VolumeFiles, dir: string, segmentBytes: number) {
    this.files = files;
    this.dir = dir;
    this.segmentBytes = segmentBytes;
  }

  /**
   * Removes a segment from the log by giving it the name of a free file. It is not reused before `add`. The removal is
   * durable when it resolves. After a rejection it can be repeated, even if the removal had succeeded.
   * @throws StorageError
   */
  async remove({ number }: StoredSegment): Promise<void> {
    const { files, dir } = this;
    const path = join(dir, segmentName(number, 'log'));
    try {
      await this.renamed(path, join(dir, segmentName(number, 'free')));
      await files.syncDirectory(dir);
    } catch (error) {
      throw storageFault(`cannot remove ${path}`, error);
    }
  }

  /** Keeps the file of a removed segment if it can be reused, and deletes it otherwise. @throws StorageError */
  async add({ number, bytes, hasRaisedSeal = false }: StoredSegment): Promise<void> {
    const path = join(this.dir, segmentName(number, 'free'));
    if (bytes === this.segmentBytes && !hasRaisedSeal) this.paths = [...this.paths, path];
    else await attempt(`cannot remove ${path}`, removeIfThere(this.files, path));
  }

  /** Removes the free files beyond this number. @throws StorageError */
  async limit(maxFiles: number): Promise<void> {
    const surplus = this.paths.slice(maxFiles);
    this.paths = this.paths.slice(0, maxFiles);
    for (const path of surplus) {
      await attempt(`cannot remove ${path}`, removeIfThere(this.files, path));
    }
  }

  /** Renames a free file to `path` and opens it. null if there is no free file of this size. */
  async take(path: string, bytes: number): Promise<VolumeFile | null> {
    const [free, ...others] = this.paths;
    if (free === undefined || bytes !== this.segmentBytes) return null;
    this.paths = others;
    return (await this.renamed(free, path)) ? this.files.open(path) : null;
  }

  /** Returns false if there is no file at `from`. */
  private async renamed(from: string, to: string): Promise<boolean> {
    try {
      await this.files.rename(from, to);
      return true;
    } catch (error) {
      if (isCode(error, 'ENOENT')) return false;
      throw error;
    }
  }
}
