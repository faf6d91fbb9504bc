import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, temporaryFolder, until } from '@quorate/test-kit';
import { expect, onTestFinished, test } from 'vitest';
import { fileLog, fileSnapshots, RaftNode, tcpTransport } from '../src/index.js';

const MiB = 2 ** 20;
const writes = 400_000;

/** Counts its commands, beside 40 MiB of other data. */
function largeCounter() {
  const state = Buffer.alloc(4);
  return {
    apply: () => {
      state.writeUInt32LE(state.readUInt32LE() + 1);
      return state.readUInt32LE();
    },
    snapshot: () => [...Array<Buffer>(40).fill(Buffer.alloc(MiB, 1)), Buffer.from(state)],
    restore: () => ({
      write: (chunk: Uint8Array) => state.set(chunk.subarray(0, 4)),
      finish: () => undefined,
    }),
  };
}

const mibIn = (dir: string) =>
  readdirSync(dir).reduce(
    (sum, name) => sum + (statSync(join(dir, name), { throwIfNoEntry: false })?.size ?? 0) / MiB,
    0,
  );

test(
  'each log stays below 128 MiB through 400,000 single small writes and restarts',
  { timeout: 1_800_000 },
  async () => {
    const root = temporaryFolder(onTestFinished);
    const port = await freePorts(3);
    const places = [0, 1, 2];
    const open = (n: number) =>
      RaftNode.open({
        id: `n${n}`,
        initialMembers: places.map((m) => ({ id: `n${m}`, address: `127.0.0.1:${port + m}` })),
        log: fileLog({ dir: join(root, `n${n}`) }),
        snapshots: fileSnapshots({ dir: join(root, `n${n}/snapshots`) }),
        transport: tcpTransport({ listen: { host: '127.0.0.1', port: port + n } }),
        timing: { electionMs: [3000, 6000], stallMs: 60_000 },
        stateMachine: largeCounter(),
      });
    const nodes = await Promise.all(places.map(open));
    for (const n of places) onTestFinished(() => nodes[n]!.close());
    const readyLeader = () =>
      until(
        'a ready cluster',
        () =>
          nodes.every((node) => node.unreadiness === null) &&
          nodes.find(({ status }) => status.role === 'leader'),
      );
    let leader = await readyLeader();
    for (const node of nodes) await node.snapshot({ timeoutMs: 60_000 });

    let largest = 0;
    for (let count = 1; count <= writes; count++) {
      const { result } = await leader.propose(new Uint8Array(8), { timeoutMs: 60_000 });
      if (count % 1000 !== 0) continue;
      expect(result).toBe(count);
      largest = Math.max(largest, ...places.map((n) => mibIn(join(root, `n${n}/log`))));
      expect(largest, `MiB after ${count} writes`).toBeLessThan(128);
      // n0 never restarts. n1 restarts so often that only its replayed entries can make a snapshot due.
      for (const [n, period] of [Infinity, 20_000, 150_000].entries()) {
        if (count % period !== 0) continue;
        await nodes[n]!.close();
        nodes[n] = await open(n);
        leader = await readyLeader();
      }
    }
    console.log(`The largest log had ${largest} MiB.`);
  },
);
