import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { Worker } from 'node:worker_threads';
import { freePorts } from '@quorate/test-kit';

/** Members listen on 127.0.0.1. Clients and other members reach them at `host`, with the same port. */
export interface Network {
  readonly host: string;
  /** Set if clients reach the members at another host. */
  readonly clientHost?: string;
  /** The shortest election timeout that this network needs. A system keeps its default if that is longer. */
  readonly electionMs?: number;
  /** Returns the first of `count` free ports in a row. */
  ports(count: number): Promise<number>;
}

export const directNetwork: Network = { host: '127.0.0.1', ports: freePorts };

/** A relay that holds all bytes for `delayMs` in each direction. Only Linux has its address by default. */
export function delayedNetwork(delayMs: number): Network {
  const host = '127.0.0.2';
  // All actions wait equally long, so they are due in the order of this list.
  const waiting: (() => void)[] = [];
  const timer = new Worker(new URL('../children/timer.js', import.meta.url));
  timer.on('message', () => waiting.shift()?.()).unref();

  function later(action: () => void): void {
    waiting.push(action);
    timer.postMessage(process.hrtime.bigint() + BigInt(delayMs * 1e6));
  }

  function forward(from: Socket, to: Socket): void {
    from.setNoDelay();
    from.on('data', (bytes) => later(() => to.write(bytes)));
    from.on('close', () => later(() => to.end()));
    from.on('error', () => to.destroy());
  }

  async function ports(count: number): Promise<number> {
    const first = await freePorts(count);
    for (let port = first; port < first + count; port++) {
      const relay = createServer((caller) => {
        const member = connect(port, '127.0.0.1');
        forward(caller, member);
        forward(member, caller);
      });
      await once(relay.listen(port, host).unref(), 'listening');
    }
    return first;
  }
  return { host, ports };
}

/** Delays only the traffic between members. The election timeout is ten round trips, as Quorate and etcd advise. */
export function distantNetwork(delayMs: number): Network {
  return { ...delayedNetwork(delayMs), clientHost: directNetwork.host, electionMs: 20 * delayMs };
}
