import { Network, type NetworkOptions } from './network.js';

/** Compaction keeps no entries that a snapshot covers. */
export const noTrailingEntries = { trailingEntries: 0 };

/** S1 leads S2 and S3. S3 is isolated and lacks entries that S1 has compacted into a snapshot. */
export function withLaggingFollower(options: NetworkOptions = {}, second = 'b'): Network {
  const net = new Network({ limits: noTrailingEntries, ...options });
  net.elect('S1');
  net.isolate('S3');
  net.propose('S1', 'a', second);
  net.settle();
  net.takeSnapshot('S1');
  return net;
}

/** Like `withLaggingFollower`, but S3 is connected again and the first snapshot chunk is in flight. */
export function sendingSnapshot(options: NetworkOptions = {}, second = 'b'): Network {
  const net = withLaggingFollower(options, second);
  net.heal();
  net.propose('S1', 'c');
  for (let rounds = 0; net.sent({ type: 'snapshot-request' }).length === 0; rounds++) {
    if (rounds > 20) throw new Error('S1 sends no snapshot');
    if (net.sent().length === 0) net.expire('S1');
    net.deliver();
  }
  return net;
}
