import { expect, onTestFinished, test } from 'vitest';
import { memoryNetwork } from './memory-transport.js';
import { tcpTransport } from './tcp-transport.js';
import { heartbeat, recorder } from './test/wire.js';

test.each([
  ['memory', () => memoryNetwork().transport('n1:1')],
  ['TCP', () => tcpTransport({ listen: { host: '127.0.0.1', port: 0 } })],
])('over %s, a message that cannot be sent is reported with the reason', async (_kind, make) => {
  const [transport, handler] = [make(), recorder()];
  onTestFinished(() => transport.close());
  await transport.listen(handler);
  transport.send('n3', heartbeat, 5);
  const lost = { peer: 'n3', direction: 'out', message: heartbeat, traceId: 5 };
  expect(handler.lost.mock.calls).toEqual([[{ ...lost, reason: 'not connected' }]]);
});
