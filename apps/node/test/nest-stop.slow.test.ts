import 'reflect-metadata';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { WebSocketGateway } from '@nestjs/websockets';
import { Client, QueueWorker, RaftModule } from '@quorate/nest';
import { QuorateIoAdapter } from '@quorate/nest/socket.io';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { expect, it } from 'vitest';

const hourMs = 3_600_000;

@WebSocketGateway()
class Chat {
  @QueueWorker('mail')
  send() {
    return undefined;
  }
}

it('in an outage, an idle Nest application with a worker and a gateway stops without waiting for its time limits', async () => {
  await using cluster = await Cluster.start(HostedNode, 1);
  const node = cluster.nodes[0]!;
  const raft = RaftModule.forRoot({ url: node.url, timeoutMs: hourMs, drainMs: hourMs });
  @Module({ imports: [raft], providers: [Chat] })
  class App {}
  const app = await NestFactory.create(App, new FastifyAdapter(), { logger: false });
  app.useWebSocketAdapter(new QuorateIoAdapter(app));
  await app.listen(0, '127.0.0.1');
  await until('the key of the server', () => app.get(Client).count('topics/socket.io/v1/servers/'));

  await node.stop();
  await expect(app.close()).resolves.toBeUndefined();
});
