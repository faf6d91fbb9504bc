import { spawnSync } from 'node:child_process';
import { connect } from '@quorate/client';
import { watchProgressMs } from '@quorate/contract';
import { Program, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { likeContainer } from '@quorate/test-kit/clusters/memory-limit';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it, onTestFinished } from 'vitest';
import { installedNginx, startNginx } from './nginx.js';

const hasCurl = spawnSync('curl', ['-V']).status === 0;

function started(program: string, ...args: string[]) {
  const running = new Program(program, args);
  onTestFinished(() => running[Symbol.asyncDispose]());
  return running;
}

it.runIf(hasCurl).for(installedNginx)(
  'curl -N shows a change through a default $version after 70 quiet seconds',
  async ({ program }) => {
    await using cluster = await Cluster.start(NodeProcess, 1);
    const node = cluster.nodes[0]!;
    const curl = started(
      'curl',
      '-sN',
      '--noproxy',
      '*',
      `${await startNginx(program, node.url)}/watch?prefix=config/`,
    );
    for (let count = 1; count <= 70_000 / watchProgressMs; count++) {
      await until(`progress ${count}`, () => curl.output.split('event: progress').length > count);
    }
    await node.fetch('/kv/config/color', { method: 'PUT', body: 'red' });
    await curl.printed('"red"');
    expect(curl.output).toMatch(/event: reset.*event: change/s);
  },
);

it('disconnects a reader that takes nothing, while another gets every change', async () => {
  // With much memory, the backlog would outlast the connection of a client that reads nothing.
  await using cluster = await Cluster.start(NodeProcess, 1, likeContainer);
  const node = cluster.nodes[0]!;
  const db = connect(node.url);
  const stuck = await node.fetch('/watch?key=large');
  const quick = db.watch('large');
  const after = (await quick.next()).value!.cursor;
  await until('the end of the stream', async () => {
    const { index } = await db.set('large', 'x'.repeat(1_000_000));
    expect.soft((await quick.next()).value).toMatchObject({ type: 'change', index });
    return (await (await node.fetch('/metrics')).text()).includes('{reason="too-slow"} 1');
  });
  await Promise.allSettled([stuck.text()]);
  expect((await db.watch('large', { after }).next()).value).toMatchObject({
    reason: 'history-missing',
  });
  await db.close();
});
