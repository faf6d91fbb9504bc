import { once } from 'node:events';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { until } from '@quorate/test-kit';
import { MembershipService } from '@quorate/services';
import { expect, it, onTestFinished, vi } from 'vitest';

/** The removal of n2 waits for n3, which is down. */
async function waitingRemoval() {
  const cluster = await Cluster.start(HostedNode, 3);
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  const [n1, , n3] = cluster.nodes as [HostedNode, HostedNode, HostedNode];
  await n3.stop();
  const change = vi.spyOn(MembershipService.prototype, 'change');
  onTestFinished(() => change.mockRestore());
  const socket = connect(n1.httpPort, '127.0.0.1');
  onTestFinished(() => void socket.destroy());
  socket.write('DELETE /members/n2 HTTP/1.1\r\nhost: 127.0.0.1\r\n\r\n');
  await until('the change has started', () => change.mock.calls.length > 0);
  return { n3, socket, result: change.mock.results[0]!.value as Promise<unknown> };
}

it('a node stops retrying a membership change when its client disconnects', async () => {
  const { socket, result } = await waitingRemoval();
  socket.destroy();
  await expect(result).rejects.toMatchObject({ code: 'aborted' });
});

it('a membership change continues for a client that has only closed its sending side', async () => {
  const { n3, socket } = await waitingRemoval();
  await once(socket.end(), 'readable');
  await n3.start();
  expect(await text(socket)).toContain('HTTP/1.1 200');
});
