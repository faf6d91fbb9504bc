import { BadLine } from './bad-line.js';

/** Files that are taken for an export, each with the bytes that show it. */
const snapshots = [
  { at: 0, mark: 'QSNAPSH\n', problem: 'it is a backup of Quorate. Use `quorate restore`' },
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

/** @throws BadLine that says how to get at the keys */
export function refuseSnapshot(bytes: Uint8Array): void {
  const head = String.fromCodePoint(...bytes.subarray(0, 20));
  const found = snapshots.find(({ at, mark }) => head.startsWith(mark, at));
  if (found !== undefined) throw new BadLine(1, found.problem);
}
