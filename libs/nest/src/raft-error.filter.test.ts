import {
  type ArgumentsHost,
  Catch,
  ConflictException,
  Controller,
  Get,
  GoneException,
  Inject,
} from '@nestjs/common';
import { APP_FILTER, BaseExceptionFilter } from '@nestjs/core';
import { RaftError } from '@quorate/raft';
import { expect, test, vi } from 'vitest';
import { httpExceptionOf, RaftModule } from './index.js';
import { Counter, members, start } from './test/application.js';

@Controller()
class Refusing {
  constructor(@Inject(Counter) private readonly counter: Counter) {}

  @Get()
  get() {
    return this.counter.refuse();
  }

  @Get('keyed')
  keyed() {
    return this.counter.withKey('k').refuse();
  }

  @Get('broken')
  broken() {
    return this.counter.withKey('k').crash();
  }
}

const controllers = [Refusing];

test("an outage is answered with its code and outcome, and only the log names the cluster's nodes", async () => {
  const logger = { log: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const [member] = members('shop-0', 'shop-1');
  const imports = [RaftModule.forRoot({ state: Counter, ...member, timeoutMs: 500 })];
  const answer = await fetch((await start({ imports, controllers }, logger)).url);
  expect(answer.status).toBe(503);
  expect(await answer.json()).toMatchObject({
    code: 'not-bootstrapped',
    outcome: 'not-applied',
    message: 'Service Unavailable',
  });
  expect(logger.error.mock.calls[0]?.[0]).toContain('shop-1');
});

test.each([
  ['deadline', 'Gateway Timeout'],
  ['quota-exceeded', 'Insufficient Storage'],
  ['command-failed', 'its own'],
] as const)('the message for %s is "%s"', (code, message) => {
  const error = new RaftError(code, 'its own', { outcome: 'not-applied', retryable: false });
  expect(httpExceptionOf(error).getResponse()).toMatchObject({ message });
});

test('an HttpException of an action keeps its status and body', async () => {
  const imports = [RaftModule.forTest({ state: Counter })];
  const answer = await fetch((await start({ imports, controllers })).url);
  expect([answer.status, await answer.json()]).toMatchObject([409, { message: 'sold out' }]);
});

test.each([0, 2, 404.5, 4040])(
  "an action's own error with a response and the status %s is an ordinary error",
  (status) => {
    const cause = Object.assign(new Error('declined'), { status, response: 'no' });
    const error = new RaftError('command-failed', 'declined', {
      outcome: 'not-applied',
      retryable: false,
      cause,
    });
    expect(httpExceptionOf(error).getStatus()).toBe(422);
  },
);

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

test('an HttpException of an action keeps its status under a filter that catches everything, also when its key is repeated', async () => {
  const imports = [RaftModule.forTest({ state: Counter })];
  const providers = [{ provide: APP_FILTER, useClass: BaseExceptionFilter }];
  const { url } = await start({ imports, controllers, providers });
  for (const path of ['', '/keyed', '/keyed']) {
    const answer = await fetch(url + path);
    expect([answer.status, await answer.json()]).toMatchObject([409, { message: 'sold out' }]);
  }
});

test('an HttpException of an action is still the cause of a RaftError', async () => {
  const { app } = await start({ imports: [RaftModule.forTest({ state: Counter })] });
  const error = await app
    .get(Counter)
    .refuse()
    .catch((failure: unknown) => failure);
  expect(error).toBeInstanceOf(RaftError);
  expect(error).toMatchObject({ code: 'command-failed', outcome: 'not-applied' });
  expect((error as RaftError).cause).toBeInstanceOf(ConflictException);
});

test('a programming error in an action gives 500, with its stack in the log and without its message in the answer', async () => {
  const logger = { log: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const imports = [RaftModule.forTest({ state: Counter })];
  const { url } = await start({ imports, controllers }, logger);
  for (const answer of [await fetch(`${url}/broken`), await fetch(`${url}/broken`)]) {
    expect(answer.status).toBe(500);
    expect(await answer.text()).not.toContain('secret');
  }
  expect(logger.error.mock.calls[0]).toContainEqual(expect.stringMatching(/secret[^]*application/));
});
