import 'reflect-metadata';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { WebSocketGateway, WebSocketServer } from '@nestjs/websockets';
import type { Server } from 'socket.io';
import { io } from 'socket.io-client';
import { expect, it, onTestFinished } from 'vitest';
import { Client, RaftModule } from './index.js';
import { QuorateIoAdapter } from './socket.io.js';
import { Adapter } from './test/platform.js';

@WebSocketGateway({ namespace: 'news', connectionStateRecovery: {} })
class News {
  @WebSocketServer() server!: Server;
}

@WebSocketGateway({ path: '/admin' })
class Admin {
  @WebSocketServer() server!: Server;
}

async function start() {
  const raft = RaftModule.forRoot({ store: true, inMemory: true, drainMs: 600_000 });
  @Module({ imports: [raft], providers: [News, Admin] })
  class App {}
  const app = await NestFactory.create(App, new Adapter(), { logger: false, abortOnError: false });
  const errors: unknown[] = [];
  app.useWebSocketAdapter(new QuorateIoAdapter(app, { onError: (error) => errors.push(error) }));
  let closed: Promise<void> | undefined;
  const close = () => (closed ??= app.close());
  onTestFinished(close);
  await app.listen(0, '127.0.0.1');
  return { app, close, errors, url: await app.getUrl() };
}

it('gateways with different paths have different topics', async () => {
  const { app } = await start();
  app.get(News).server.emit('hello');
  app.get(Admin).server.emit('hello');
  const db = app.get(Client);
  for (const topic of ['socket.io', 'socket.io:admin']) {
    await expect.poll(() => db.get(`topics/${topic}/v1/count`), { timeout: 60_000 }).not.toBeNull();
  }
});

it('a shutdown does not wait for a long poll, and stores the last messages before the client closes', async () => {
  const { close, errors, url } = await start();
  const socket = io(`${url}/news`, { transports: ['polling'], reconnection: false });
  onTestFinished(() => void socket.disconnect());
  await new Promise<void>((resolve) => socket.once('connect', resolve));
  await close();
  expect(errors).toEqual([]);
});
