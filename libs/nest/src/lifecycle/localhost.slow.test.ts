import 'reflect-metadata';
import { once } from 'node:events';
import { Controller, Get, type MiddlewareConsumer, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { freePorts } from '@quorate/test-kit';
import { hasIpv6, useDualLocalhost } from '@quorate/test-kit/dual-localhost';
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
