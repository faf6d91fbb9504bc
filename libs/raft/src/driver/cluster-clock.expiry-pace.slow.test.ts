import { expect, it, onTestFinished } from 'vitest';
import { memoryLog } from '../storage/memory-log.js';
import { memorySnapshots } from '../storage/snapshots/memory-snapshots.js';
import { TestCluster, word } from '../node/test/cluster.js';
import { FakeClock } from '../node/test/fake-clock.js';
import { Timers } from '../node/test/timers.js';
import { ExpiryPace } from './cluster-clock.js';

it('ends deadlines as fast as they are set, although each commit sets those of many entries', async () => {
  const clock = new FakeClock();
  const cluster = new TestCluster();
  onTestFinished(() => clock.meanwhile(cluster[Symbol.asyncDispose]()));
  const log = memoryLog();
  const store = log.write.bind(log);
  log.write = async (batch) => {
    await new Promise<void>((resolve) => clock.setTimer(20, resolve));
    return store(batch);
  };
  const stateMachine = new Timers();
  const { node } = await clock.meanwhile(
    cluster.open('n1', { log, snapshots: memorySnapshots(), stateMachine, clock }),
  );
  await clock.meanwhile(node.bootstrap());

  const [perCommit, commits] = [3000, 40];
  const write = async (writer: number) => {
    for (let i = 0; i < commits; i++) {
      await node.propose(word(`${writer}/${i}/ 1 100 ${'x'.repeat(4000)}`));
    }
  };
  await clock.meanwhile(Promise.all(Array.from({ length: perCommit / 100 }, (_, i) => write(i))));
  expect(stateMachine.deadlines.size).toBeLessThan(10 * perCommit);
});

it('delays calls by at most four entries if many deadlines pass on a quiet cluster, and then returns to one', () => {
  const pace = new ExpiryPace();
  const rounds = [false, true, true, true, false, false].map((behind) => pace.nextRound(behind));
  expect(rounds).toEqual([1, 2, 4, 4, 2, 1]);
});
