import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { eventually, freePorts, Program, temporaryFolder } from '@quorate/test-kit';
import { onTestFinished } from 'vitest';

/** `.ci/run` installs a current release there, whose defaults differ from those of Debian's. */
const current = fileURLToPath(new URL('../../../.ci/nginx/sbin/nginx', import.meta.url));

/** The nginx programs of this machine. */
export const installedNginx = ['nginx', current].flatMap((program) => {
  const { status, stderr } = spawnSync(program, ['-v'], { encoding: 'utf8' });
  return status === 0 ? { program, version: /nginx\/\S+/.exec(stderr)?.[0] } : [];
});

/** The parameters that the manual gives each `server` of an upstream. */
const serverParameters =
  /`server \S+ (.*?);`/.exec(
    readFileSync(new URL('../../../docs/operations/reverse-proxy.md', import.meta.url), 'utf8'),
  )?.[1] ?? '';

/**
 * Runs nginx until the end of the test, and returns its address. By default, it only forwards to `url`.
 * @param settings the content of its server block, in which the nodes are the upstreams `quorate` and `quorate_sticky`
 * @param others the addresses of further nodes
 */
export async function startNginx(
  program: string,
  url: string,
  settings = `location / { proxy_pass ${url}; }`,
  others: readonly string[] = [],
): Promise<string> {
  const servers = [url, ...others]
    .map((one) => `server ${new URL(one).host} ${serverParameters};`)
    .join(' ');
  const [dir, address] = [temporaryFolder(onTestFinished), `127.0.0.1:${await freePorts(1)}`];
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (kind) => `${kind}_temp_path temp;`,
  );
  // Only root's nginx reads `user`. Some builds default to a group that Debian lacks.
  await writeFile(
    join(dir, 'nginx.conf'),
    `daemon off; master_process off; user root; pid nginx.pid; events {}
     http {
       access_log off; ${paths.join(' ')}
       upstream quorate { ${servers} }
       upstream quorate_sticky { ip_hash; ${servers} }
       server { listen ${address}; location = /started { return 204; } ${settings} }
     }`,
  );
  const nginx = new Program(program, ['-p', dir, '-c', 'nginx.conf', '-e', 'stderr']);
  onTestFinished(() => nginx[Symbol.asyncDispose]());
  // A request to a node would use up the first server's turn.
  await eventually(() => fetch(`http://${address}/started`));
  return address;
}
