import { createHash } from 'node:crypto';
import {
  type ComparedMember,
  compareReplicas,
  type Comparison,
  hashWaitMs,
} from '@quorate/contract';
import { scanState } from '@quorate/raft/internals';
import { runs } from '@quorate/test-kit/properties';
import { expect, test } from 'vitest';
import type { Caller } from '../load/caller.js';
import { Client } from '../load/client.js';
import { formatReport } from '../report.js';
import { simulate } from '../simulate.js';
import type { Random } from '../time/random.js';
import type { Workload } from '../workload/workload.js';
import type { Cluster } from '../world/cluster.js';
import type { SimNode } from '../world/sim-node.js';
import type { Process } from '../world/world.js';
import type { SimStore } from './sim-store.js';
import { storeRun } from './store-run.js';

const signal = new AbortController().signal;

/** An operator who compares the replicas again and again, during load and faults. */
class Comparer extends Client {
  readonly results: Comparison[] = [];
  /** The hashes of processes that have restored a snapshot, at their start or from a leader. */
  restoredHashes = 0;

  constructor(cluster: Cluster, caller: Caller, random: Random) {
    super(cluster, caller, random, { thinkMs: [0, 100] });
  }

  protected takeTurn(done: () => void): void {
    const members = this.cluster.nodes.map((node) => this.#member(node));
    void compareReplicas(members, (ms) => this.#sleep(ms)).then((result) => {
      this.results.push(result);
      done();
    });
    this.cluster.world.timeline.expectPromises();
  }

  #member(node: SimNode): ComparedMember {
    const { id } = node;
    return {
      id,
      appliedIndex: () => this.#ask(node, ({ raft }) => Promise.resolve(raft.marks.applied)),
      hashAt: (index) =>
        this.#ask(node, async ({ raft }) => {
          const hash = createHash('sha256');
          const write = (chunk: Uint8Array) => void hash.update(chunk);
          const result = await scanState(raft, { index, waitMs: hashWaitMs, signal, write });
          if (result !== 'read') return { id, incarnation: id, hash: null, miss: result };
          const { events } = raft.eventsAfter(0);
          if (events.some(({ type }) => type === 'snapshot-restored')) this.restoredHashes++;
          return { id, incarnation: id, hash: hash.digest('hex'), miss: null };
        }),
    };
  }

  async #ask<T>({ process }: SimNode, call: (process: Process) => Promise<T>): Promise<T> {
    await this.#sleep(this.random.between([0, 20]));
    if (process?.lifetime.isAwake !== true) throw new Error('It is down.');
    const timeout = this.#sleep(hashWaitMs + 200).then(() => Promise.reject(new Error('Timeout.')));
    return Promise.race([call(process), timeout]);
  }

  #sleep(ms: number): Promise<void> {
    const { timeline } = this.cluster.world;
    return new Promise((resolve) => {
      timeline.after(ms, () => {
        timeline.expectPromises();
        resolve();
      });
    });
  }
}

test('comparisons of the store find no difference, under load and beside restored members', async () => {
  const comparers: Comparer[] = [];
  for (let seed = 1; seed <= runs(12); seed++) {
    const options = storeRun();
    const workload = options.workload as Workload<SimStore>;
    const clients = (...args: [Cluster, Caller, Random]) => {
      comparers.push(new Comparer(...args));
      return [...workload.clients!(...args), comparers.at(-1)!];
    };
    const report = await simulate({ ...options, seed, workload: { ...workload, clients } });
    expect(report.violation, formatReport(report)).toBeNull();
  }
  const verdicts = Object.groupBy(
    comparers.flatMap(({ results }) => results),
    ({ verdict }) => verdict,
  );
  expect(verdicts.different).toBeUndefined();
  expect(verdicts.equal?.length).toBeGreaterThan(comparers.length);
  expect(comparers.some(({ restoredHashes }) => restoredHashes > 0)).toBe(true);
}, 600_000);
