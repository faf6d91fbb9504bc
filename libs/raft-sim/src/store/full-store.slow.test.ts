import { encodeCommand, KvStateMachine, quotaAttributes } from '@quorate/kv';
import type { Configuration } from '@quorate/raft';
import { isDeep } from '@quorate/test-kit/properties';
import { expect, test } from 'vitest';
import { formatReport, simulate } from '../index.js';
import { BatchClient } from './batch-client.js';
import { Commands } from './commands.js';
import { storeRun } from './store-run.js';

/** Simulated nodes publish no attributes or features. This quota changes with the number of members. */
class SmallStore extends KvStateMachine {
  override configurationApplied(configuration: Configuration): void {
    const attributes = quotaAttributes(2500 + 200 * configuration.members.length);
    const members = configuration.members.map((member) => ({ ...member, attributes }));
    super.configurationApplied({ ...configuration, members, features: this.features });
  }
}

test('under faults, all replicas of a full store count the same and refuse the same writes', async () => {
  let mostRefusals = 0;
  for (const seed of isDeep ? [1, 2, 3] : [1]) {
    let commands: Commands | undefined;
    const report = await simulate<SmallStore>({
      ...storeRun(),
      seed,
      workload: {
        create: () => new SmallStore(),
        command: (random, machine) => {
          mostRefusals = Math.max(mostRefusals, machine.counts.quotaRefusals);
          return encodeCommand((commands ??= new Commands(random, machine)).next());
        },
        clients: (cluster, caller, random) => [
          new BatchClient(cluster, caller, random, () => ({
            type: 'set',
            key: `d/${random.integer([1, 8])}`,
            value: Buffer.alloc(random.integer([0, 200])),
            ttlMs: 500,
          })),
        ],
      },
    });
    if (report.violation !== null) expect.fail(formatReport(report));
  }
  expect(mostRefusals).toBeGreaterThan(10);
});
