import { connect } from '@quorate/client';
import { Etcd3 } from 'etcd3';
import { until } from '../../../tools/test-kit/index.mjs';
import { type KvCluster, value } from '../clusters/cluster.js';
import { quantile } from '../stats.js';

export const watchers = 1000;
const key = 'watched';
const warmUpWrites = 20;

export interface Delays {
  readonly p50: number;
  readonly p99: number;
}

/** Has a connection of its own, like a separate process. */
interface WatchClient {
  /** Resolves when the watch has started. */
  watch(onValue: (text: string) => void): Promise<void>;
  set(text: string): Promise<unknown>;
  close(): Promise<void>;
}

/** Milliseconds from the call of a write until each watcher has its value. A write starts when all have the one before. */
export async function fanOut(cluster: KvCluster, writes: number): Promise<Delays> {
  const url = await cluster.leaderUrl();
  const open = () => (cluster.name === 'etcd' ? etcdClient(url) : quorateClient(url));
  const writer = open();
  const readers = Array.from({ length: watchers }, open);
  const delays: number[] = [];
  let sent = { text: '', at: 0 };
  const onValue = (text: string) => {
    if (text === sent.text) delays.push(performance.now() - sent.at);
  };
  try {
    for (let first = 0; first < watchers; first += 100) {
      await Promise.all(readers.slice(first, first + 100).map((reader) => reader.watch(onValue)));
    }
    for (let count = 1; count <= warmUpWrites + writes; count++) {
      sent = { text: `${count}${value}`.slice(0, value.length), at: performance.now() };
      await writer.set(sent.text);
      await until('all watchers', () => delays.length === count * watchers);
    }
  } finally {
    for (const client of [writer, ...readers]) await client.close();
  }
  const measured = delays.slice(warmUpWrites * watchers);
  return { p50: quantile(measured, 0.5), p99: quantile(measured, 0.99) };
}

function quorateClient(url: string): WatchClient {
  const db = connect(url);
  return {
    async watch(onValue) {
      const events = db.watch({ key });
      await events.next();
      void (async () => {
        for await (const event of events) {
          const change = event.type === 'change' ? event.changes[0] : undefined;
          if (change?.type === 'set') onValue(change.entry.text());
        }
      })();
    },
    set: (text) => db.set(key, text),
    close: () => db.close(),
  };
}

function etcdClient(url: string): WatchClient {
  // Otherwise all clients of a process share one connection.
  const etcd = new Etcd3({ hosts: url, grpcOptions: { 'grpc.use_local_subchannel_pool': 1 } });
  let cancel = () => Promise.resolve();
  return {
    async watch(onValue) {
      const watcher = await etcd.watch().key(key).create();
      watcher.on('put', (put) => onValue(put.value.toString()));
      cancel = () => watcher.cancel();
    },
    set: (text) => etcd.put(key).value(text).exec(),
    close: () => cancel().finally(() => etcd.close()),
  };
}
