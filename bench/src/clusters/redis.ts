import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { freePorts } from '../../../tools/test-kit/index.mjs';
import { startChild } from './cluster.js';

/** One Redis that syncs each write. */
export async function startRedis(parent: string): Promise<AsyncDisposable & { url: string }> {
  const [dir, port] = [await mkdtemp(join(parent, 'redis-')), await freePorts(1)];
  const settings = {
    bind: '127.0.0.1',
    port,
    dir,
    appendonly: 'yes',
    appendfsync: 'always',
    save: '',
  };
  const flags = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, `${value}`]);
  const program = startChild('redis', 'redis-server', flags);
  await program.printed('Ready to accept');
  return {
    url: `redis://127.0.0.1:${port}`,
    [Symbol.asyncDispose]: () => program.end('SIGKILL').then(() => undefined),
  };
}
