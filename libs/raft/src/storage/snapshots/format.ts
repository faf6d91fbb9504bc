import type { SnapshotMeta } from '../../core/snapshot.js';

/**
 * The format of a snapshot in a store, on the wire and in an exported file. Numbers are little-endian:
 *
 *   header    magic, format u32, length of the meta u32, the meta in JSON, checksum
 *   chunk     length u32, data, checksum
 *   trailer   end mark u32, number of chunks u48, bytes of their data u48, checksum
 *
 * Each checksum (CRC-32, u32) continues the previous one. So a chunk is valid only at its position, and the
 * last checksum covers the whole file. A checksum follows the data that it covers, so a file can be written
 * and read in one pass and in slices, and a large chunk does not block the event loop.
 */
export const magic = Buffer.from('QSNAPSH\n');
/** Both have the same layout. The second marks a state with features, which versions without features must not read. */
export const formatVersions = { plain: 1, withFeatures: 2 } as const;
export const endMark = 0xffffffff;

export const maxChunkBytes = 64 * 1024 * 1024;
export const maxMetaBytes = 16 * 1024 * 1024;

/** The largest number of bytes that one call reads or writes. */
export const sliceBytes = 1024 * 1024;

export const headBytes = magic.length + 8;
export const trailerBytes = 12;
export const checksumBytes = 4;

export function encodeHeader({ index, term, configuration }: SnapshotMeta): Buffer {
  const meta = Buffer.from(JSON.stringify({ index, term, configuration }));
  const head = Buffer.alloc(headBytes);
  head.set(magic);
  const { plain, withFeatures } = formatVersions;
  head.writeUInt32LE(configuration.features === undefined ? plain : withFeatures, magic.length);
  head.writeUInt32LE(meta.length, magic.length + 4);
  return Buffer.concat([head, meta]);
}

export function encodeTrailer(chunks: number, dataBytes: number): Buffer {
  const trailer = Buffer.alloc(trailerBytes);
  trailer.writeUIntLE(chunks, 0, 6);
  trailer.writeUIntLE(dataBytes, 6, 6);
  return trailer;
}

export function u32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32LE(value);
  return bytes;
}
