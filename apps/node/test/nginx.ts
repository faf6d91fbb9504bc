import { spawnSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { eventually, freePorts, Program, temporaryFolder } from '@quorate/test-kit';
import { onTestFinished } from 'vitest';

export const hasNginx = spawnSync('nginx', ['-V']).status === 0;

/**
 * Runs nginx until the end of the test, and returns its address. By default, it has no settings but its addresses and files.
 * @param settings the content of its server block, in which the nodes are the upstreams `quorate` and `quorate_sticky`
 * @param others the addresses of further nodes
 */
export async function nginxBefore(
  url: string,
  settings = `location / { proxy_pass ${url}; }`,
  others: readonly string[] = [],
): Promise<string> {
  const servers = [url, ...others].map((one) => `server ${new URL(one).host};`).join(' ');
  const [dir, address] = [temporaryFolder(onTestFinished), `127.0.0.1:${await freePorts(1)}`];
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (kind) => `${kind}_temp_path temp;`,
  );
  await writeFile(
    join(dir, 'nginx.conf'),
    `daemon off; master_process off; pid nginx.pid; events {}
     http {
       access_log off; ${paths.join(' ')}
       upstream quorate { ${servers} }
       upstream quorate_sticky { ip_hash; ${servers} }
       server { listen ${address}; location = /started { return 204; } ${settings} }
     }`,
  );
  const nginx = new Program('nginx', ['-p', dir, '-c', 'nginx.conf', '-e', 'stderr']);
  onTestFinished(() => nginx[Symbol.asyncDispose]());
  // A request to a node would use up the first server's turn.
  await eventually(() => fetch(`http://${address}/started`));
  return address;
}
