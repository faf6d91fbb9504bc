import { EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Controller, Get, Inject, Injectable } from '@nestjs/common';
import { queue } from '@quorate/queue';
import { eventually, freePorts } from '@quorate/test-kit';
import { expect, it, vi } from 'vitest';
import { Client, QueueWorker, QuorateError, RaftModule, Replicated } from '../index.js';
import { start, twoPlaces } from '../test/application.js';

it('an idle replica stays until the last hook of a replica that stops with it has written', async () => {
  @Injectable()
  class Busy {
    constructor(@Inject(Client) private readonly db: Client) {}

    async onModuleDestroy() {
      await this.db.set('first', 'write');
      await Promise.race([idle.close(), sleep(2000)]);
      await this.db.set('last', 'write');
    }
  }
  const startAt = await twoPlaces();
  const [busy, idle] = await Promise.all([startAt(1, { providers: [Busy] }), startAt(2)]);
  await expect(busy.close()).resolves.toBeUndefined();
});

it('a replica that a migration has stopped takes no jobs', async () => {
  const migrations = { 1: { migrate: () => undefined, stopsOlderPrograms: true } };
  class Older extends Replicated({ n: 0 }, {}, { name: 'count' }) {}
  class Newer extends Replicated({ n: 0 }, {}, { name: 'count', migrations }) {}
  const onError = vi.fn();
  @Injectable()
  class Reader {
    constructor(@Inject(Older) private readonly count: Older) {}

    @QueueWorker('read', { attempts: 1, onError })
    read() {
      return this.count.read(({ n }) => n);
    }
  }
  const startAt = await twoPlaces();
  const [older, newer] = await Promise.all([
    startAt(1, { imports: [RaftModule.forFeature([Older])], providers: [Reader] }),
    startAt(2, { imports: [RaftModule.forFeature([Newer])] }),
  ]);
  await newer.app.get(Newer).read(({ n }) => n);
  const jobs = queue(older.app.get(Client), 'read');
  await jobs.add(1);
  await eventually(() =>
    expect(onError.mock.lastCall?.[0]).toMatchObject({ code: 'older-program' }),
  );
  expect(await jobs.counts()).toMatchObject({ waiting: 1, failed: 0 });
  await Promise.all([older.close(), newer.close()]);
});

it('a request gets drainMs anew after a job has used that time', async () => {
  const events = new EventEmitter();
  const drainMs = 4000;
  @Controller()
  class Slow {
    constructor(@Inject(Client) private readonly db: Client) {}

    @QueueWorker('slow')
    hang() {
      events.emit('begun');
      return new Promise(() => undefined);
    }

    @Get()
    async get() {
      await queue(this.db, 'slow').add(1);
      await once(events, 'jobs ended');
      await sleep(drainMs / 2);
      return this.db.set('last', 'write');
    }

    onModuleDestroy() {
      events.emit('jobs ended');
    }
  }
  const { url, close } = await start({
    imports: [RaftModule.forTest({ drainMs })],
    controllers: [Slow],
  });
  const answer = fetch(url);
  await once(events, 'begun');
  await close();
  expect((await answer).status).toBe(200);
});

it('a stop does not wait beyond its limit for the client of a cluster elsewhere', async () => {
  const url = `http://127.0.0.1:${await freePorts(1)}`;
  const { app, close } = await start({ imports: [RaftModule.forRoot({ url, drainMs: 0 })] });
  vi.spyOn(app.get(Client), 'close').mockReturnValue(new Promise(() => undefined));
  await expect(close()).resolves.toBeUndefined();
});

it('a worker that the cluster has refused logs that, and tries again', async () => {
  @Injectable()
  class Mailer {
    constructor(@Inject(Client) db: Client) {
      vi.spyOn(db, 'lock').mockRejectedValueOnce(
        new QuorateError('needs-writer', 'Only a reader.'),
      );
    }

    @QueueWorker('mail')
    send() {
      return { writes: [{ type: 'increment', key: 'sent' }] };
    }
  }
  const logger = { info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const imports = [RaftModule.forRoot({ store: true, inMemory: true, logger })];
  const db = (await start({ imports, providers: [Mailer] })).app.get(Client);
  await queue(db, 'mail').add(1);
  await eventually(async () => expect(await db.get('sent')).toBe('1'));
  expect(logger.error.mock.calls).toEqual([[expect.stringMatching(/rejected.*Only a reader/)]]);
});
