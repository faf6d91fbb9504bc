import type { Client } from '@quorate/client';
import { BadLine } from './bad-line.js';
import { checkEntries } from './check-entries.js';
import { entriesIn, itemsIn, type Item } from './items.js';

/** The input is held as one string, and a string in V8 must be shorter than 512 MiB. */
export const maxImportBytes = 500 * 2 ** 20;
const maxGroupKeys = 1000;
const maxGroupBytes = 4 * 2 ** 20;

/** Kinds of files that users mistake for an export. Each kind has the bytes `mark` at the offset `at`. */
const snapshots = [
  { at: 0, mark: 'quorate snapshot ', problem: 'it is a backup of Quorate. Use `quorate restore`' },
  { at: 0, mark: 'QSNAPSH\n', problem: 'it is a snapshot of Quorate. Use `quorate restore`' },
  {
    at: 16,
    mark: '\xed\xda\x0c\xed',
    problem:
      "it is a snapshot of etcd, which only etcd can read. Restore it there, and import the output of `etcdctl get --prefix '' -w json`",
  },
  {
    at: 0,
    mark: '\x1f\x8b',
    problem:
      'it is compressed. Unpack it with gunzip. If it is a snapshot of Consul, restore it there, and import the output of `consul kv export`',
  },
];

export interface CheckedImport {
  readonly text: string;
  /** The number of keys in the input. */
  readonly total: number;
  /** Messages for the user, which say that the input may be incomplete. */
  readonly warnings: readonly string[];
}

/** Reads a whole input, so that a bad line is found before anything is written. @throws BadLine */
export function checkImport(bytes: Uint8Array): CheckedImport {
  refuseSnapshot(bytes);
  const text = decodeText(bytes);
  return { text, ...checkEntries(entriesIn(text)) };
}

/** Writes the keys in groups. After each group, yields the number written so far and the errors. Leave the loop to stop. */
export async function* writeImport(
  client: Client,
  { text }: CheckedImport,
): AsyncGenerator<{ readonly imported: number; readonly errors: readonly unknown[] }, void> {
  let imported = 0;
  for (const group of groupsOf(itemsIn(text))) {
    const results = await Promise.allSettled(
      [...group.values()].map(({ key, value, ttlMs }) => client.set(key, value, { ttlMs })),
    );
    const errors = results
      .filter((each) => each.status === 'rejected')
      .map((each): unknown => each.reason);
    imported += group.size - errors.length;
    yield { imported, errors };
  }
}

/** Yields groups of items that can be written at the same time. A repeated key begins a new group, so that its last value stays. */
function* groupsOf(items: Iterable<Item>): Generator<Map<string, Item>> {
  let group = new Map<string, Item>();
  let bytes = 0;
  for (const item of items) {
    const { key, value } = item;
    if (group.size === maxGroupKeys || bytes >= maxGroupBytes || group.has(key)) {
      yield group;
      group = new Map();
      bytes = 0;
    }
    group.set(key, item);
    bytes += value.length;
  }
  yield group;
}

/** @throws BadLine for a snapshot or a compressed file. Its message says how to get the keys out of that file. */
function refuseSnapshot(bytes: Uint8Array): void {
  const head = String.fromCodePoint(...bytes.subarray(0, 20));
  const found = snapshots.find(({ at, mark }) => head.startsWith(mark, at));
  if (found !== undefined) throw new BadLine(1, found.problem);
}

/**
 * Decodes JSON in UTF-8 or, as PowerShell writes it, in UTF-16.
 * @throws BadLine instead of replacing bytes, which would change a key or value
 */
export function decodeText(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    const [valid = ''] = new TextDecoder(encoding).decode(bytes).split('\uFFFD', 1);
    const problem = `it is not text in ${encoding}. Save the file as UTF-8, not compressed`;
    throw new BadLine(valid.split('\n').length, problem);
  }
}

/** JSON begins with an ASCII character, so a zero byte shows UTF-16 also without a byte order mark. */
function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || second === 0) return 'UTF-16LE';
  if ((first === 0xfe && second === 0xff) || first === 0) return 'UTF-16BE';
  return 'UTF-8';
}
