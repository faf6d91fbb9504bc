import { connect } from '@quorate/client';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it } from 'vitest';

it('ordinary use of the client is logged only at the level debug', async () => {
  const variables = { LOG_LEVEL: 'debug', LOG_FORMAT: 'json' };
  await using cluster = await Cluster.start(NodeProcess, 1, variables);
  const node = cluster.nodes[0]!;
  // This session marks the end of the start's lines.
  await success(node.fetch('/sessions', { method: 'POST' }));

  await using db = connect(node.url, { timeoutMs: Infinity });
  await db.set('a', '1', { lease: await db.lease({ ttlMs: 600_000 }) });
  await db.lock('b', () => db.get('a'));
  await db.watch('a')[Symbol.asyncIterator]().next();
  await db.remove('a');
  await db.close();
  await until('the session is closed', () => node.output.includes('session-closed'));

  const lines = node.output.split('\n');
  const sinceStart = lines.slice(lines.findIndex((line) => line.includes('session-opened')));
  expect(sinceStart.filter((line) => /"level":"(info|audit)"/.test(line))).toEqual([]);
});
