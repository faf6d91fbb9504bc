import { BadLine } from './bad-line.js';

// Kinds of files that users mistake for an export. Each error says how to get the keys out of such a file.

const backupAdvice =
  'To get keys back, import the output of `quorate export PREFIX --from FILE`. To replace all data, use `quorate restore`';
const conversionAdvice = '`quorate import --help` shows a command that converts it';

/** Each kind has the bytes `mark` at the offset `at`. */
const snapshots = [
  { at: 0, mark: 'quorate snapshot ', problem: `it is a backup of Quorate. ${backupAdvice}` },
  { at: 0, mark: 'QSNAPSH\n', problem: `it is a snapshot of Quorate. ${backupAdvice}` },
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
      "it is compressed. Unpack it with gunzip. If it is a snapshot of Consul, restore it there, and import the output of `curl 'consul:8500/v1/kv/?recurse'`",
  },
];

export const plainObjectProblem = `it seems to be a plain JSON object, and not a record such as {"key":"a","value":"1"}. ${conversionAdvice}`;

/** Needs only the first bytes of an input. @throws BadLine for a snapshot or a compressed file */
export function refuseSnapshot(bytes: Uint8Array): void {
  const head = String.fromCodePoint(...bytes.subarray(0, 20));
  const found = snapshots.find(({ at, mark }) => head.startsWith(mark, at));
  if (found !== undefined) throw new BadLine(1, found.problem);
}

/** @throws BadLine if the first line that is no comment assigns a variable. The error quotes nothing, because such files hold secrets. */
export function refuseEnvFile(text: string): void {
  const lines = text.slice(0, 64 * 1024).split('\n');
  const first = lines.findIndex((line) => /^\s*[^\s#]/.test(line));
  if (/^\s*(export\s+)?[\w.-]+\s*=/.test(lines[first] ?? '')) {
    throw new BadLine(first + 1, `it seems to be a .env file. ${conversionAdvice}`);
  }
}
