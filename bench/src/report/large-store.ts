import type { Figures } from '../figures.js';
import { table } from './table.js';
import type { Target } from './target.js';

const minShareOfRate = 0.75;
const maxMemoryFactor = 1.5;
const maxDiskFactor = 1.5;

export function largeStoreTable({ large: stores }: Figures): string {
  if (stores === undefined) return '';
  const megabytes = (bytes: number) => (bytes / 1e6).toFixed(0);
  const rows = stores.flatMap(({ setup, small, large }) =>
    [small, large].map((size) => [
      setup,
      `${size.keys}, ${megabytes(size.dataBytes)}`,
      String(size.seconds),
      size.rate.toFixed(0) + (size.errors === 0 ? '' : ` (${size.errors} errors)`),
      `${size.p99.toFixed(0)}, ${size.longest.toFixed(0)}`,
      `${megabytes(size.filledRssBytes)}, ${megabytes(size.peakRssBytes)}`,
      size.diskBytesPerWrite.toFixed(0),
    ]),
  );
  return table(
    [
      '256 callers',
      'keys, MB',
      'seconds',
      'writes/s',
      'p99, longest ms',
      'memory before, peak MB',
      'disk bytes/write',
    ],
    rows,
  );
}

export function largeStoreTargets({ large: stores = [] }: Figures): Target[] {
  const ours = stores.find(({ system }) => system === 'quorate');
  const etcd = stores.find(({ system }) => system === 'etcd')?.large;
  if (ours === undefined) return [];
  const { small, large, newMember } = ours;
  const rate = large.rate / small.rate;
  const memory = large.peakRssBytes / large.dataBytes;
  const disk = large.diskBytesPerWrite / small.diskBytesPerWrite;
  const targets = [
    {
      what: 'write rate',
      target: `${100 * minShareOfRate} % of that with ${small.keys}`,
      measured: `${(100 * rate).toFixed(0)} %`,
      passed: rate >= minShareOfRate && small.errors + large.errors === 0,
    },
    etcd && {
      what: 'longest wait',
      target: "not above etcd's",
      measured: `${large.longest.toFixed(0)} against ${etcd.longest.toFixed(0)} ms`,
      passed: large.longest <= etcd.longest && large.errors + etcd.errors === 0,
    },
    {
      what: 'peak memory of a node',
      target: `${maxMemoryFactor} times keys and values`,
      measured: `${memory.toFixed(2)} times`,
      passed: memory <= maxMemoryFactor,
    },
    {
      what: 'disk bytes for a write',
      target: `${maxDiskFactor} times those with ${small.keys}`,
      measured: `${disk.toFixed(2)} times`,
      passed: disk <= maxDiskFactor,
    },
    newMember && {
      what: 'a new member during writes',
      target: 'no election',
      measured: `voter after ${(newMember.ms / 1000).toFixed(0)} s, ${newMember.elections} elections, ${newMember.errors} errors`,
      passed: newMember.elections + newMember.errors === 0,
    },
  ];
  return targets.flatMap((target) =>
    target ? { ...target, what: `${large.keys} keys: ${target.what}` } : [],
  );
}
