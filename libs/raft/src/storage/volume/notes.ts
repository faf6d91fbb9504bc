import { crc32, join } from '../../platform.js';
import { readChecked } from '../files/checked-file.js';
import { replaceFile } from '../files/replace-file.js';
import type { VolumeFiles } from '../files/volume-files.js';
import type { VolumeNotes } from '../log-store.js';
import { attempt } from '../storage-fault.js';

export const noNotes: VolumeNotes = { rollback: null, claimants: [] };

/** The file exists only in volumes that have had notes. It is replaced by a rename, so it is never incomplete. */
function notesPath(dir: string): string {
  return join(dir, 'notes.json');
}

/** null if there is no file. @throws StorageError `corrupt` */
export function readNotes(files: VolumeFiles, dir: string): Promise<VolumeNotes | null> {
  return readChecked(files, notesPath(dir), parse);
}

/** Durable when it resolves. */
export async function writeNotes(
  files: VolumeFiles,
  dir: string,
  notes: VolumeNotes,
): Promise<void> {
  const path = notesPath(dir);
  await attempt(`cannot write ${path}`, replaceFile(files, path, Buffer.from(format(notes))));
}

function format(notes: VolumeNotes): string {
  return `${JSON.stringify({ notes, checksum: crc32(JSON.stringify(notes)) }, null, 2)}\n`;
}

/** Accepts only the exact text that `format` writes, so every changed byte is detected. */
function parse(text: string): VolumeNotes | null {
  try {
    const { notes } = JSON.parse(text) as { readonly notes: VolumeNotes };
    return format(notes) === text ? notes : null;
  } catch {
    return null;
  }
}
