import { temporaryFolder } from '@quorate/test-kit';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import type { Configuration } from '../../core/configuration.js';
import type { Command } from '../../replica/state-machine.js';
import { leads, TestCluster, until, untilEvent, word } from '../../node/test/cluster.js';
import { KeptWords, TestSnapshots } from '../../node/test/snapshots.js';
import { fileLog } from '../disk-stores.js';
import { planRecovery, recoverVolume } from './recover.js';

let dir: string;
let cluster: TestCluster;

beforeEach(() => {
  dir = temporaryFolder(onTestFinished);
  cluster = new TestCluster();
});

afterEach(async () => {
  await cluster[Symbol.asyncDispose]();
});

test('a recovered node leads alone, keeps its data, refuses its old cluster and accepts new members', async () => {
  const first = await cluster.open('n1', { log: fileLog({ dir }) });
  await first.node.bootstrap();
  const second = await cluster.join(await cluster.open('n2'), first);
  const third = await cluster.join(await cluster.open('n3'), first);
  for (const text of ['a', 'b']) await first.node.propose(word(text));
  await until(first, ({ durableIndex, lastIndex }) => durableIndex === lastIndex);
  const lost = first.node.status.clusterId;
  for (const { node } of [second, third, first]) await node.close();

  expect(await planRecovery({ dir, id: 'n1' })).toMatchObject({
    clusterId: lost,
    role: 'voter',
    members: [{ id: 'n1' }, { id: 'n2' }, { id: 'n3' }],
  });
  const reason = 'n2 and n3 are lost';
  const { newClusterId } = await recoverVolume({ dir, id: 'n1', reason });

  const recovered = await cluster.open('n1', { log: fileLog({ dir }) });
  const { configuration } = await until(recovered, leads);
  expect(recovered.node.status.clusterId).toBe(newClusterId);
  expect(configuration.members.map(({ id }) => id)).toEqual(['n1']);
  await recovered.node.propose(word('c'));
  expect(recovered.words.list).toEqual(['a', 'b', 'c']);

  await cluster.open('n2', { log: second.log });
  const refused = await untilEvent(recovered, 'connection-refused');
  expect(refused).toMatchObject({ reason: expect.stringContaining(lost!) as string });

  const blank = await cluster.join(await cluster.open('n4'), recovered);
  expect(await blank.node.read(() => [...blank.words.list])).toEqual(['a', 'b', 'c']);
});

/** Records with each command what the library has reported before it. */
class Reports extends KeptWords {
  readonly raftExtensions = this;
  private members = 0;
  private keptBytes = 0;

  configurationApplied({ members }: Configuration): void {
    this.members = members.length;
  }

  keptResultsCounted(bytes: number): void {
    this.keptBytes = bytes;
  }

  override apply(command: Command): number {
    return super.apply({ ...command, data: word(`${this.members} ${this.keptBytes}`) });
  }
}

test('a recovery applies the commands after a snapshot with their former configuration and kept results', async () => {
  const stores = { log: fileLog({ dir }), snapshots: new TestSnapshots() };
  const { node } = await cluster.open('n1', { ...stores, stateMachine: new Reports() });
  await node.bootstrap();
  await node.propose(word('a'), { key: 'k' });
  await node.snapshot();
  await node.propose(word('b'));
  await node.close();
  await recoverVolume({ dir, id: 'n1', reason: 'a test' });

  const stateMachine = new Reports();
  await cluster.open('n1', { ...stores, stateMachine });
  expect(stateMachine.list).toEqual(['1 0', '1 257']);
});
