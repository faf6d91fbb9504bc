import { quotaAttributes } from '@quorate/kv';
import { RaftNode } from '@quorate/raft';
import { Replicated } from '@quorate/typed';
import { eventually } from '@quorate/test-kit';
import { expect, test } from 'vitest';
import { NodeMachine } from './node-machine.js';
import { Cluster } from './test/cluster.js';

const quotaBytes = 100_000;

class Table extends Replicated(
  { rows: [] as object[] },
  { resize: (state, length: number) => void (state.rows = Array.from({ length }, () => [])) },
) {}

async function start(cluster: Cluster, lacks: string[] = []) {
  const table = new Table();
  const machine = new NodeMachine({ table });
  machine.ownQuota = { bytes: quotaBytes };
  Object.assign(machine, { features: machine.features.filter((name) => !lacks.includes(name)) });
  const options = { ...(await cluster.optionsOf('a')), attributes: quotaAttributes(quotaBytes) };
  const node = cluster.track(await RaftNode.open({ ...options, stateMachine: machine }));
  machine.attach(node, { timeoutMs: 30_000 });
  return { table, machine, node };
}

test.each(['log', 'snapshot', 'backup'])(
  'a state of 0.2 at 60 percent of the quota, in a %s, keeps its count with a warning until the new count fits',
  async (place) => {
    let cluster = new Cluster('a');
    const old = await start(cluster, ['state-costs', 'majority-quota']);
    await old.table.resize(535);
    if (place === 'snapshot') await old.node.snapshot();
    if (place === 'backup') {
      cluster = new Cluster('a');
      const source = old.node.exportSnapshot();
      await cluster.restore('a', source);
    }

    const { table, machine, node } = await start(cluster);
    await node.features.require('majority-quota', { timeoutMs: 30_000 });
    await table.resize(540);
    expect(machine.store.quota.usedBytes / quotaBytes).toBeCloseTo(0.6, 1);
    expect(machine.warnings).toEqual([expect.stringContaining('state-costs stays disabled')]);

    await table.resize(300);
    await eventually(() => expect(node.features.has('state-costs')).toBe(true));
    expect(machine.warnings).toEqual([]);
  },
);
