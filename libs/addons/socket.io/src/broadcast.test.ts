import { embed } from '@quorate/embed';
import { it, onTestFinished } from 'vitest';
import { Browser, startReplica } from './test/servers.js';

it('a broadcast reaches a browser at another server', async () => {
  const node = await embed({ inMemory: true });
  onTestFinished(() => node.close());
  const [a, b] = [await startReplica(node.db), await startReplica(node.db)];
  const far = await Browser.at(b);
  a.io.emit('hello');
  await far.gets('hello');
});
