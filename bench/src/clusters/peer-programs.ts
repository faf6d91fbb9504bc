import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** The etcd that `npm run bench:peers` has built, otherwise the installed one. */
export const etcdProgram = built('etcd') ?? 'etcd';
/** The key-value service in bench/peers. null until `npm run bench:peers` has built it. */
export const hashicorpProgram = built('hashicorp-raft');
/** The load of etcd's Go client, from bench/peers. null until it is built. */
export const etcdLoadProgram = built('etcd-load');
/** The NATS server. null until it is built. */
export const natsProgram = built('nats-server');

/** null if etcd is neither built nor installed. */
export function etcdVersion(): string | null {
  return /etcd Version: (\S+)/.exec(output(etcdProgram, '--version') ?? '')?.[1] ?? null;
}

/** The version of the library hashicorp/raft in the service. null if the service is not built. */
export function hashicorpVersion(): string | null {
  return hashicorpProgram === null ? null : (output(hashicorpProgram, '-version')?.trim() ?? null);
}

/** null if the NATS server is not built. */
export function natsVersion(): string | null {
  if (natsProgram === null) return null;
  return /v(\d\S+)/.exec(output(natsProgram, '--version') ?? '')?.[1] ?? null;
}

function built(name: string): string | null {
  const path = fileURLToPath(new URL(`../../peers/built/${name}`, import.meta.url));
  return existsSync(path) ? path : null;
}

/** What a program prints. null if it cannot be started. */
function output(program: string, argument: string): string | null {
  try {
    return execFileSync(program, [argument], { encoding: 'utf8' });
  } catch {
    return null;
  }
}
