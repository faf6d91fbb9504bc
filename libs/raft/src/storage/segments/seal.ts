import { sectorBytes } from './sectors.js';

/**
 * The last four bytes of each sector of a frame are its seal: the number of the segment. It shows whether the
 * sector reached the disk. Otherwise the sector still has its old content: zeros, or, in a reused file, the
 * seal of an earlier segment, whose number is lower.
 *
 * The bytes that the seals replace are stored in the seal table after the frame's header, one entry for each
 * sector. (NTFS protects its records in the same way, with "update sequences".)
 */
const sealBytes = 4;

/** The number of sectors that a frame needs for this many bytes, its seals and its seal table. */
export function sealedSectors(bytes: number): number {
  return Math.ceil(bytes / (sectorBytes - sealBytes));
}

/** The end of the seal table that starts at `table`, in a frame of `frameBytes` bytes. */
export function tableEnd(table: number, frameBytes: number): number {
  return table + (frameBytes / sectorBytes) * sealBytes;
}

/** Seals each sector of the frame with this segment number. The seal table starts at `table`. */
export function seal(frame: Buffer, table: number, segment: number): void {
  for (let entry = table; entry < tableEnd(table, frame.length); entry += sealBytes) {
    frame.writeUInt32LE(segment, entry);
  }
  reseal(frame, table);
}

/** Restores the bytes that the seals replaced, by exchanging each seal with its table entry. */
export function unseal(frame: Buffer, table: number): void {
  for (let sector = 0; sector < frame.length / sectorBytes; sector += 1) {
    exchange(frame, table, sector);
  }
}

/**
 * Undoes `unseal`, also if some sectors had a wrong seal. It has to use the reverse order, because a long seal
 * table contains ends of sectors itself.
 */
export function reseal(frame: Buffer, table: number): void {
  for (let sector = frame.length / sectorBytes - 1; sector >= 0; sector -= 1) {
    exchange(frame, table, sector);
  }
}

function exchange(frame: Buffer, table: number, sector: number): void {
  const entry = table + sector * sealBytes;
  const end = sealOffset(sector * sectorBytes);
  const replaced = frame.readUInt32LE(entry);
  frame.writeUInt32LE(frame.readUInt32LE(end), entry);
  frame.writeUInt32LE(replaced, end);
}

/** Whether the sector at this offset was written after its file became the segment with this number. */
export function isSealed(bytes: Buffer, sector: number, segment: number): boolean {
  return bytes.readUInt32LE(sealOffset(sector)) >= segment;
}

/** Whether damage has raised a seal from this offset on. A later segment in the file would take that sector for its own. */
export function hasRaisedSeal(bytes: Buffer, offset: number, segment: number): boolean {
  for (let at = offset; at + sectorBytes <= bytes.length; at += sectorBytes) {
    if (isSealed(bytes, at, segment + 1)) return true;
  }
  return false;
}

function sealOffset(sector: number): number {
  return sector + sectorBytes - sealBytes;
}
