import { execFile, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { HttpCluster } from '../clusters/http-cluster.js';
import { keyOf, type Load, type Outcome } from './load.js';

const script = fileURLToPath(new URL('../../random-requests.lua', import.meta.url));

export const hasWrk = spawnSync('wrk', ['--version']).error === undefined;

/** Single HTTP requests, from one thread, with a connection for each caller. */
export async function wrkLoad(
  cluster: HttpCluster,
  { operation, callers, seconds, keys }: Load,
  { write, read }: Pick<HttpCluster, 'write' | 'read'> = cluster,
): Promise<Outcome> {
  const { method, path, body, contentType } = operation === 'writes' ? write : read;
  const lines = Array.from(
    { length: keys },
    (_, at) => `${path(keyOf(at))} ${body(keyOf(at)) ?? ''}\n`,
  );
  // wrk takes only whole seconds.
  const options = [
    '-t1',
    `-c${callers}`,
    `-d${Math.ceil(seconds)}s`,
    '--timeout',
    '10s',
    '-s',
    script,
  ];
  const request = contentType === null ? [method] : [method, contentType];
  const running = promisify(execFile)('wrk', [
    ...options,
    await cluster.leaderUrl(),
    '--',
    ...request,
  ]);
  // If wrk ends before it has read them, `running` rejects with its message.
  running.child.stdin?.on('error', () => undefined).end(lines.join(''));
  const { stdout } = await running;
  const result = stdout.split('\n').find((line) => line.startsWith('{'));
  if (result === undefined) throw new Error(`wrk printed no results:\n${stdout}`);
  return JSON.parse(result) as Outcome;
}
