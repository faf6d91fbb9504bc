import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { rssOf } from '../clusters/process-usage.js';
import { QuorateCluster } from '../clusters/quorate.js';
import { clientLoad } from '../load/npm-clients.js';
import { megabytes, percent, type Row, type Run } from '../part.js';
import { median } from '../stats.js';

const maxBytes = 200e6;
const minShareOfRate = 0.9;
const idleStreams = 10_000;
/** Each stream gets one progress event in this time. */
const loadSeconds = 5;

/** Measures the memory of idle watches on all nodes, and the rate of writes to other keys beside the watches. */
export async function idle({ dir, rounds, keys, progress }: Run): Promise<Row[]> {
  progress('idle watches: their memory, and writes beside them');
  await using cluster = await QuorateCluster.start(dir);
  // Memory comes first, because a cluster that had load would reuse its free memory.
  const memory = () => cluster.pids.reduce((sum, pid) => sum + rssOf(pid), 0);
  const empty = memory();
  const bytes = (await whileWatched(cluster, memory)) - empty;

  const load = { operation: 'writes', callers: 256, seconds: loadSeconds, keys } as const;
  const rate = async () => (await clientLoad(cluster, load)).rate;
  // Warms up, and fills the history.
  await rate();
  const shares: number[] = [];
  let before = await rate();
  for (let round = 0; round < rounds; round++) {
    const watched = await whileWatched(cluster, rate);
    const after = await rate();
    shares.push((2 * watched) / (before + after));
    before = after;
  }
  return [
    {
      name: `memory of ${idleStreams} idle watches`,
      value: megabytes(bytes),
      target: { text: `under ${megabytes(maxBytes)}`, passed: bytes < maxBytes },
    },
    {
      name: `writes beside ${idleStreams} watches of other keys`,
      value: `${percent(median(shares))} of the rate without watches (rounds: ${shares.map(percent).join(', ')})`,
      target: { text: percent(minShareOfRate), passed: median(shares) > minShareOfRate },
    },
  ];
}

/** Each watch has its own prefix and its own connection to the leader. */
async function whileWatched(
  cluster: QuorateCluster,
  measure: () => number | Promise<number>,
): Promise<number> {
  const { host, hostname, port } = new URL(await cluster.leaderUrl());
  const sockets: Socket[] = [];
  const opener = async () => {
    while (sockets.length < idleStreams) {
      const socket = connect(Number(port), hostname);
      socket.write(
        `GET /watch?prefix=idle/${sockets.push(socket)}/ HTTP/1.1\r\nhost: ${host}\r\n\r\n`,
      );
      const answer = String(await once(socket, 'data'));
      if (!answer.startsWith('HTTP/1.1 200')) throw new Error(`a watch was refused: ${answer}`);
    }
  };
  try {
    await Promise.all(Array.from({ length: 100 }, opener));
    const result = await measure();
    if (sockets.some(({ readable }) => !readable)) throw new Error('a watch has ended early');
    return result;
  } finally {
    // Waits for the node's side too, whose work must not slow the next measurement down.
    const open = sockets.filter(({ closed }) => !closed);
    await Promise.allSettled(open.map((socket) => once(socket.end(), 'close')));
  }
}
