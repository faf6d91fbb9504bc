import { execFileSync } from 'node:child_process';
import { chmod, chown, mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { freePorts, Program } from '@quorate/test-kit';
import { postgresProgram } from './peers.js';

/** PostgreSQL does not run as root, so root starts it as the user `nobody`. */
const user = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : null;

/** One PostgreSQL with its defaults: it syncs each commit, and has no replica. */
export async function startPostgres(parent: string): Promise<AsyncDisposable & { url: string }> {
  const dir = await mkdtemp(join(parent, 'postgres-'));
  if (user !== null) await Promise.all([chmod(parent, 0o711), chown(dir, user.uid, user.gid)]);
  const options = { ...user, cwd: dir };
  const setup = ['--username=bench', '--auth=trust', '--no-locale', '--encoding=UTF8'];
  execFileSync(postgresProgram('initdb'), [...setup, dir], options);
  const port = await freePorts(1);
  const flags = ['-D', dir, '-h', '127.0.0.1', '-p', `${port}`, '-k', ''];
  const program = new Program(postgresProgram('postgres'), flags, {
    ...options,
    keptCharacters: 4000,
  });
  await program.printed('ready to accept connections');
  return {
    url: `postgres://bench@127.0.0.1:${port}/postgres`,
    async [Symbol.asyncDispose]() {
      await program.end('SIGQUIT');
    },
  };
}
