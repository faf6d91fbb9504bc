import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const built = (name: string) =>
  fileURLToPath(new URL(`../../peers/built/${name}`, import.meta.url));

/** The etcd that `npm run bench:peers` has built, otherwise the installed etcd. */
export const etcdProgram = existsSync(built('etcd')) ? built('etcd') : 'etcd';
/** The key-value service in bench/peers. */
export const hashicorpProgram = built('hashicorp-raft');
export const natsProgram = built('nats-server');
/** The load of etcd's Go client, from bench/peers. */
export const etcdLoadProgram = built('etcd-load');
export const hasEtcdLoad = existsSync(etcdLoadProgram);

/** A program of the newest PostgreSQL from Debian's packages, otherwise the one in the PATH. */
export function postgresProgram(name: string): string {
  const root = '/usr/lib/postgresql';
  return existsSync(root)
    ? `${root}/${Math.max(...readdirSync(root).map(Number))}/bin/${name}`
    : name;
}

/** The versions of the other systems. null for a system that is neither built nor installed. */
export const versions = {
  etcd: versionOf(etcdProgram, '--version', /etcd Version: (\S+)/),
  'hashicorp/raft': versionOf(hashicorpProgram, '-version', /(\S+)/),
  NATS: versionOf(natsProgram, '--version', /v(\d\S+)/),
  Redis: versionOf('redis-server', '--version', /v=(\S+)/),
  PostgreSQL: versionOf(postgresProgram('postgres'), '--version', /\) (\S+)/),
};

/** WAITAOF came with Redis 7.2. */
export const hasWaitAof = (versions.Redis ?? '').localeCompare('7.2', 'en', { numeric: true }) >= 0;

function versionOf(program: string, flag: string, pattern: RegExp): string | null {
  const { status, stdout } = spawnSync(program, [flag], { encoding: 'utf8' });
  return status === 0 ? (pattern.exec(stdout)?.[1] ?? null) : null;
}
