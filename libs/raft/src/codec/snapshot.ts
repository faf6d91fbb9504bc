import { decodeConfiguration, encodeConfiguration } from '../core/configuration.js';
import type { SnapshotInfo } from '../core/snapshot.js';
import { blob, type Field, number } from './field.js';
import { MalformedMessageError } from './malformed.js';
import { checkMemberIds } from './membership.js';
import type { Reader } from './reader.js';

const encoder = new TextEncoder();
const idPattern = /^[A-Za-z0-9._-]{1,128}$/;

/** index, term, index of the configuration, the configuration (encoded as in its log entry), id, bytes. */
export const snapshotInfo: Field<SnapshotInfo> = {
  bytes: ({ configuration, id }) =>
    4 * number.bytes(0) + blob.bytes(encodeConfiguration(configuration)) + blob.bytes(utf8(id)),
  write: (buffer, offset, { index, term, configuration, id, bytes }) => {
    let next = offset;
    for (const value of [index, term, configuration.index]) {
      next = number.write(buffer, next, value);
    }
    next = blob.write(buffer, next, encodeConfiguration(configuration));
    next = blob.write(buffer, next, utf8(id));
    return number.write(buffer, next, bytes);
  },
  read: (reader) => {
    const index = number.read(reader);
    const term = number.read(reader);
    const configurationIndex = number.read(reader);
    const configuration = { ...readConfiguration(reader), index: configurationIndex };
    const id = Buffer.from(blob.read(reader)).toString('latin1');
    // The store uses the id as a file name.
    if (!idPattern.test(id)) throw new MalformedMessageError('the snapshot id is invalid');
    return { index, term, configuration, id, bytes: number.read(reader) };
  },
};

function readConfiguration(reader: Reader) {
  const data = blob.read(reader);
  try {
    checkMemberIds(data);
    return decodeConfiguration(data);
  } catch (cause) {
    if (cause instanceof MalformedMessageError) throw cause;
    throw new MalformedMessageError('the snapshot has no valid configuration', cause);
  }
}

function utf8(text: string): Uint8Array {
  return encoder.encode(text);
}
