import { encodeCommand, KvStateMachine } from '@quorate/kv';
import type { Entry } from '@quorate/raft';
import { encodeConfiguration, FileLog } from '@quorate/raft/internals';
import { Lifetime } from '@quorate/raft-sim/parts';
import type { Machine } from '../cluster/machine.js';
import { urlOf } from '../cluster/run.js';
import { volume } from '../cluster/running-node.js';
import type { Simulation } from '../cluster/simulation.js';

/** For each node, the terms of its entries. */
export type StoredLogs = Readonly<Record<string, readonly number[]>>;

const incarnationOf = ({ raftPort }: Machine) => String(raftPort).padStart(16, '0');

/** Writes these logs to the disks, before the nodes start. All nodes are in the highest term of any entry. */
export async function storeLogs(cluster: Simulation, logs: StoredLogs): Promise<void> {
  const { machines, timeline } = cluster;
  const hardState = { term: Math.max(...Object.values(logs).flat()), votedFor: null };
  // Without them, the first leader would append an entry that switches them on.
  const { features } = new KvStateMachine();
  const members = machines.map((machine) => ({
    id: machine.id,
    address: machine.address,
    incarnation: incarnationOf(machine),
    role: 'voter' as const,
    promote: false,
    attributes: { http: urlOf(machine.id) },
  }));

  function entryOf(term: number, position: number, terms: readonly number[]): Entry {
    const index = position + 1;
    if (index === 1) {
      const data = encodeConfiguration({ members, outgoing: null, features });
      return { index, term, type: 'configuration', data };
    }
    if (terms[position - 1] !== term) return { index, term, type: 'noop', data: new Uint8Array() };
    const data = encodeCommand({ type: 'set', key: 'x', value: Buffer.from(String(index)) });
    return { index, term, type: 'command', data };
  }

  async function store(machine: Machine): Promise<void> {
    const files = new FileLog({
      ...volume,
      files: machine.disk.filesFor(new Lifetime(timeline)),
      newIncarnation: () => incarnationOf(machine),
    });
    // The safety checks must know what is on the disk.
    const log = cluster.safety.log(machine.id, files);
    await log.open(machine.id);
    await log.adopt('0'.repeat(16));
    const entries = (logs[machine.id] ?? []).map(entryOf);
    await log.write([{ id: 1, hardState, base: null, commit: 0, entries }]);
    await log.close();
  }

  // The disks work only while the cluster's time passes.
  let isOver = false;
  const stored = Promise.all(machines.map(store)).finally(() => (isOver = true));
  await Promise.all([stored, cluster.runUntil(Infinity, () => isOver)]);
}
