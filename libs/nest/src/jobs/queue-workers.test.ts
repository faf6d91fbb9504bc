import { Inject, Injectable, Scope } from '@nestjs/common';
import { type Job, queue } from '@quorate/queue';
import { eventually, until } from '@quorate/test-kit';
import { expect, it } from 'vitest';
import { Client, QueueWorker, RaftModule, RaftService } from '../index.js';
import { start } from '../test/application.js';

it('calls a method with @QueueWorker on its provider, and applies the writes that it returns', async () => {
  @Injectable()
  class Mailer {
    readonly sender = 'shop';

    @QueueWorker('mail', { prefix: 'app/' })
    send({ data }: Job<string>) {
      return { writes: [{ type: 'set', key: data, value: this.sender }] };
    }
  }
  const { app } = await start({ imports: [RaftModule.forTest()], providers: [Mailer] });
  const db = app.get(Client);
  await queue(db.withPrefix('app/'), 'mail').add('ann');
  await eventually(async () => expect(await db.get('app/ann')).toBe('shop'));
});

it('applies the writes of a @QueueWorker only if its conditions hold', async () => {
  const errors: unknown[] = [];
  @Injectable()
  class Seller {
    @QueueWorker('sales', { attempts: 1, onError: (error) => errors.push(error) })
    sell({ data }: Job<string>) {
      const writes = [{ type: 'set', key: 'seat', value: data }];
      return { if: [{ key: 'seat', exists: false }], writes };
    }
  }
  const { app } = await start({ imports: [RaftModule.forTest()], providers: [Seller] });
  const db = app.get(Client);
  for (const name of ['ann', 'bob']) await queue(db, 'sales').add(name);
  await eventually(() => expect(errors).toMatchObject([{ code: 'condition-failed' }]));
  expect(await db.get('seat')).toBe('ann');
});

it('gives a job back with all its attempts before the client closes', async () => {
  const keys: string[] = [];
  @Injectable()
  class Slow {
    signal: AbortSignal | undefined;

    constructor(@Inject(Client) db: Client) {
      const close = db.close.bind(db);
      db.close = async () => {
        for await (const { key } of db.list('queues/slow/v1/waiting/')) keys.push(key);
        return close();
      };
    }

    @QueueWorker('slow')
    hang({ signal }: Job) {
      this.signal = signal;
      return new Promise(() => undefined);
    }
  }
  const imports = [RaftModule.forTest({ drainMs: 50 })];
  const { app, close } = await start({ imports, providers: [Slow] });
  await queue(app.get(Client), 'slow').add(1, { id: 'a' });
  const signal = await until('the job to start', () => app.get(Slow).signal);
  await close();
  expect(signal.aborted).toBe(true);
  expect(keys).toEqual([expect.stringMatching(/\/0000\/a$/)]);
});

it('lets running jobs end before the onModuleDestroy of any provider', async () => {
  const steps: string[] = [];
  @Injectable()
  class Mailer {
    constructor(@Inject(RaftService) private readonly raft: RaftService) {}

    @QueueWorker('mail')
    async send() {
      steps.push('begun');
      await until('the shutdown', () => this.raft.unreadiness !== null);
      steps.push('sent');
    }

    onModuleDestroy() {
      steps.push('destroyed');
    }
  }
  const { app, close } = await start({ imports: [RaftModule.forTest()], providers: [Mailer] });
  await queue(app.get(Client), 'mail').add(1);
  await until('the job to start', () => steps.length > 0);
  await close();
  expect(steps).toEqual(['begun', 'sent', 'destroyed']);
});

it.each([
  ['concurrency must be', Scope.DEFAULT, 0],
  ['default scope', Scope.REQUEST, 1],
])('does not start with a worker that cannot run: %s', async (words, scope, concurrency) => {
  @Injectable({ scope })
  class Wrong {
    @QueueWorker('mail', { concurrency })
    send() {
      return null;
    }
  }
  const starting = start({ imports: [RaftModule.forTest()], providers: [Wrong] });
  await expect(starting).rejects.toThrow(words);
});
