import { embed } from '@quorate/embed';
import { freePorts, Program, temporaryFolder } from '@quorate/test-kit';
import { hourMs, hoursOf } from '@quorate/test-kit/hours';
import { type BackendFactory, type ConnectionOptions, createRedisBackend } from 'bullmq';
import { Redis } from 'ioredis';
import { afterAll, beforeAll } from 'vitest';
import { createBackend } from '../../index.js';

export interface Store {
  readonly backend: BackendFactory;
  readonly connection: ConnectionOptions;
  /** Both servers keep real time, so this shortens their TTLs, and rounds them to hours. */
  pass(hours: number): Promise<void>;
  close(): Promise<unknown>;
}

/** Opens a store without keys. */
export type OpenStore = () => Promise<Store>;

/** Starts Redis for the tests of a file. */
export function ownRedis(): OpenStore {
  const cwd = temporaryFolder(afterAll);
  const host = '127.0.0.1';
  let port: number;
  beforeAll(async () => {
    port = await freePorts(1);
    const options = ['--bind', host, '--port', String(port), '--save', ''];
    const server = new Program('redis-server', options, { cwd });
    await server.printed('Ready to accept connections');
    return () => server.stop();
  });
  return async () => {
    const redis = new Redis({ host, port, maxRetriesPerRequest: null });
    await redis.flushall();
    const shorten = async (key: string, hours: number) => {
      const ttlMs = await redis.pttl(key);
      if (ttlMs >= 0) await redis.pexpire(key, (hoursOf(ttlMs) - hours) * hourMs);
    };
    return {
      backend: createRedisBackend,
      connection: redis,
      async pass(hours) {
        await Promise.all((await redis.keys('*')).map((key) => shorten(key, hours)));
      },
      close: () => redis.quit(),
    };
  };
}

export async function openQuorate(): Promise<Store> {
  const node = await embed({ inMemory: true });
  const { db } = node;
  return {
    backend: createBackend(db),
    connection: {},
    async pass(hours) {
      for await (const { key, ttlMs } of db.list('bullmq/v1/queues/')) {
        if (ttlMs === undefined) continue;
        const left = hoursOf(ttlMs) - hours;
        await (left > 0 ? db.touch(key, { ttlMs: left * hourMs }) : db.remove(key));
      }
    },
    close: () => node.close(),
  };
}
