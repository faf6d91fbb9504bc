import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { freePorts } from '../../../tools/test-kit/index.mjs';
import { startChild } from './cluster.js';

/** A Redis with two replicas, all of which sync each write. It answers without waiting for the replicas. */
export async function startRedis(parent: string): Promise<AsyncDisposable & { url: string }> {
  const port = await freePorts(3);
  const primary = await startRedisServer(parent, port, []);
  const replicas = await Promise.all(
    [1, 2].map((i) => startRedisServer(parent, port + i, ['--replicaof', '127.0.0.1', `${port}`])),
  );
  await Promise.all(replicas.map((replica) => replica.printed('Finished with success')));
  return {
    url: `redis://127.0.0.1:${port}`,
    async [Symbol.asyncDispose]() {
      await Promise.all([primary, ...replicas].map((program) => program.end('SIGKILL')));
    },
  };
}

async function startRedisServer(parent: string, port: number, more: readonly string[]) {
  const dir = await mkdtemp(join(parent, 'redis-'));
  const settings = {
    bind: '127.0.0.1',
    port,
    dir,
    appendonly: 'yes',
    appendfsync: 'always',
    save: '',
  };
  const flags = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, `${value}`]);
  const program = startChild('redis', 'redis-server', [...flags, ...more]);
  await program.printed('Ready to accept');
  return program;
}
