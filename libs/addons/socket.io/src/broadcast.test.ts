import { Client } from '@quorate/client';
import { embed } from '@quorate/embed';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Browser, startReplica } from './test/servers.js';

it('a broadcast reaches a browser at another server', async () => {
  const node = await embed({ inMemory: true });
  onTestFinished(() => node.close());
  const [a, b] = [await startReplica(node.db), await startReplica(node.db)];
  const far = await Browser.at(b);
  a.io.emit('hello');
  await far.gets('hello');
});

it('far from a shortage, a flood checks the free space less often than it writes', async () => {
  const node = await embed({ inMemory: true, variables: { QUORATE_QUOTA: '256MiB' } });
  onTestFinished(() => node.close());
  const { io } = await startReplica(node.db);
  // The check that is due each second must not depend on the speed of the machine.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  const checks = vi.spyOn(Client.prototype, 'limits');
  onTestFinished(() => [clock, checks].forEach((spy) => spy.mockRestore()));
  for (let i = 0; i < 12; i++) io.emit('news', 'x'.repeat(100_000));
  await io.close();
  expect(await node.db.count('topics/socket.io/v1/messages/')).toBeGreaterThanOrEqual(12);
  expect(checks.mock.calls.length).toBeOneOf([1, 2, 3, 4]);
});
