import { type ArgumentsHost, Catch, Controller, Get, GoneException, Inject } from '@nestjs/common';
import { APP_FILTER, BaseExceptionFilter } from '@nestjs/core';
import { expect, test } from 'vitest';
import { RaftModule } from './index.js';
import { Counter, members, start } from './test/application.js';

@Controller()
class Refusing {
  constructor(@Inject(Counter) private readonly counter: Counter) {}

  @Get()
  get() {
    return this.counter.refuse();
  }
}

const controllers = [Refusing];

test('a RaftError is answered with its code and outcome', async () => {
  const imports = [RaftModule.forRoot({ state: Counter, ...members('a', 'b')[0], timeoutMs: 500 })];
  const answer = await fetch((await start({ imports, controllers })).url);
  expect(answer.status).toBe(503);
  expect(await answer.json()).toMatchObject({ code: 'not-bootstrapped', outcome: 'not-applied' });
});

test('an HttpException of an action keeps its status and body', async () => {
  const imports = [RaftModule.forTest({ state: Counter })];
  const answer = await fetch((await start({ imports, controllers })).url);
  expect([answer.status, await answer.json()]).toMatchObject([409, { message: 'sold out' }]);
});

test("the application's own filter comes first", async () => {
  @Catch()
  class Own extends BaseExceptionFilter {
    override catch(_error: unknown, host: ArgumentsHost) {
      super.catch(new GoneException(), host);
    }
  }
  const imports = [RaftModule.forTest({ state: Counter })];
  const { url } = await start({
    imports,
    controllers,
    providers: [{ provide: APP_FILTER, useClass: Own }],
  });
  expect((await fetch(url)).status).toBe(410);
});
