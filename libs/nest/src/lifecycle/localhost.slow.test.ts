import 'reflect-metadata';
import { once } from 'node:events';
import { Controller, Get, type MiddlewareConsumer, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { freePorts } from '@quorate/test-kit';
import { hasIpv6, useDualLocalhost } from '@quorate/test-kit/dual-localhost';
import { Server } from 'socket.io';
import { expect, onTestFinished, test } from 'vitest';
import { Client, RaftModule } from '../index.js';
import { Adapter } from '../test/platform.js';

test.runIf(hasIpv6 && Adapter.name === 'FastifyAdapter')(
  'a shutdown drains a request to the second address of localhost, also while it is in a middleware',
  async () => {
    useDualLocalhost();
    let closed: Promise<void> | undefined;

    @Controller()
    class Orders {
      @Get()
      async order() {
        for (const key of ['a', 'b', 'c']) await app.get(Client).set(key, '1');
        return 'stored';
      }
    }

    @Module({
      imports: [RaftModule.forRoot({ store: true, inMemory: true })],
      controllers: [Orders],
    })
    class App {
      configure(consumer: MiddlewareConsumer) {
        const shutDown = async (_request: unknown, _response: unknown, next: () => void) => {
          closed = app.close();
          await once(app.getHttpServer(), 'close');
          next();
        };
        consumer.apply(shutDown).forRoutes(Orders);
      }
    }

    const app = await NestFactory.create(App, new Adapter(), { logger: false });
    onTestFinished(() => closed ?? app.close());
    const port = await freePorts(1);
    await app.listen(port);
    expect(await (await fetch(`http://[::1]:${port}`)).text()).toBe('stored');
  },
);

test('a shutdown does not wait for the long poll of a socket.io server that was attached by hand', async () => {
  const raft = RaftModule.forRoot({ store: true, inMemory: true, drainMs: 3_600_000 });
  const options = { logger: false, forceCloseConnections: true } as const;
  const app = await NestFactory.create(raft, new Adapter(), options);
  await app.listen(0, '127.0.0.1');
  const { engine } = new Server(app.getHttpServer(), { pingInterval: 3_600_000 });
  onTestFinished(() => void engine.close());

  const url = `${await app.getUrl()}/socket.io/?EIO=4&transport=polling`;
  const [, sid] = /"sid":"(.*?)"/.exec(await (await fetch(url)).text())!;
  const poll = fetch(`${url}&sid=${sid}`).then(
    () => 'completed',
    () => 'aborted',
  );
  await once(app.getHttpServer(), 'request');
  await app.close();
  expect(await poll).toBe('aborted');
});
