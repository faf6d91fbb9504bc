/** A file open for reading. */
export interface ReadableFile {
  size(): Promise<number>;
  /** Reads `bytes` bytes at `position`, or fewer if the file ends before. */
  read(position: number, bytes: number): Promise<Buffer>;
  close(): Promise<void>;
}

/** A file open for reading and writing. */
export interface VolumeFile extends ReadableFile {
  /** Writes all of `bytes` at `position`. None of it is durable before `datasync`. One write at a time. */
  write(bytes: Uint8Array, position: number): Promise<void>;
  /**
   * Makes everything durable that was written since the file was opened. When it rejects, any of it may be
   * lost, and a later `datasync` does not restore it: write it again, or abandon the file.
   */
  datasync(): Promise<void>;
}

/**
 * The file system calls that a volume uses. Tests replace them to simulate a crash at any of them.
 * Errors have the system's `code` (`ENOENT`, `ENOSPC`, ...).
 */
export interface VolumeFiles {
  /** Opens a new file for writing. An existing one is emptied. */
  create(path: string): Promise<VolumeFile>;
  /** Opens an existing file for writing. */
  open(path: string): Promise<VolumeFile>;
  /**
   * Like `open`, but each write is durable when it resolves, so the caller waits for the disk once instead
   * of twice. One write at a time (segments/synced-file.ts gives the reason).
   */
  openSynced(path: string): Promise<VolumeFile>;
  openToRead(path: string): Promise<ReadableFile>;
  /** Creates a file together with its content, atomically. @throws `EEXIST` when it exists */
  claim(path: string, content: Uint8Array): Promise<void>;
  read(path: string): Promise<Buffer>;
  list(directory: string): Promise<string[]>;
  /** Creates the directory and its missing parents. Durable when it resolves. */
  makeDirectory(path: string): Promise<void>;
  /** Replaces `to`. Like `create` and `remove`, durable only when the directory is synced. */
  rename(from: string, to: string): Promise<void>;
  remove(path: string): Promise<void>;
  syncDirectory(path: string): Promise<void>;
}
