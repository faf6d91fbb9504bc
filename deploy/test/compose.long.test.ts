import { readFileSync } from 'node:fs';
import { eventually } from '@quorate/test-kit';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { image, installImage } from './hosts/image.js';
import { Network } from './hosts/network.js';
import { Commands, textOf } from './shipped.js';

interface Service {
  readonly entrypoint?: string[];
  readonly command: string[];
  readonly user?: string;
  readonly healthcheck?: { test?: string[] };
  readonly mem_limit?: string;
  readonly environment?: Record<string, string>;
  readonly volumes: (string | { source: string; target: string })[];
}

const { services } = parse(
  textOf('compose.yaml').replaceAll('$$', () => '$'),
  { merge: true },
) as {
  services: Record<string, Service>;
};

it('each node has the memory that a pod has', () => {
  expect(textOf('kubernetes.yaml')).toContain('limits: { memory: 2Gi }');
  for (const name of ['n1', 'n2', 'n3']) expect(services[name]?.mem_limit).toBe('2g');
});

it('the services of compose.yaml form a healthy cluster, which their dashboard can only read, and follow each change of the tokens', async () => {
  await using network = new Network();
  const admin = network.add('admin');
  await installImage(admin);
  await admin.run(new Commands('../docs/operations/deploy.md').with('n1=n1,'));
  const start = async (name: string) => {
    const { entrypoint = image.entrypoint, command, environment, volumes } = services[name]!;
    const host = network.add(name);
    await installImage(host);
    for (const mount of volumes) {
      if (typeof mount !== 'string') host.mount(admin.path(mount.source), mount.target, true);
      else {
        const [volume = '', target = '', mode] = mount.split(':');
        // A new volume begins as a copy of its folder in the image.
        await admin.run(
          `mkdir -p ${volume}; [ ! -d ${target} ] || chown --reference ${target} ${volume}`,
        );
        host.mount(admin.path(volume), target, mode === 'ro');
      }
    }
    const { user = image.user } = services[name]!;
    host.start([...entrypoint, ...command], { user, env: { ...image.env, ...environment } });
    return host;
  };

  const tokens = await start('tokens');
  await eventually(() => tokens.run(services.tokens!.healthcheck!.test!.slice(1)));
  const n1 = await start('n1');
  await admin.reaches('https://n1:8000/health/live');
  await expect(n1.run(image.healthcheck, image)).rejects.toThrow();
  await Promise.all(['n2', 'n3'].map(start));
  await eventually(() => n1.run(image.healthcheck, image));
  await admin.operate('quorate set greeting hello');
  await eventually(async () => {
    const status = await admin.operate('quorate status --json');
    expect(status.match(/"tokens":"same"/g)).toHaveLength(6);
  });
  expect(await n1.run('ls /data')).toContain('snapshots');

  const page = `http://${(await start('dashboard')).address}:8080`;
  await admin.reaches(page);
  const key = `${page}/nodes/n2/kv/greeting`;
  expect(await admin.run(`curl -s ${key}`)).toBe('hello');
  expect(await admin.run(`curl -s -X DELETE ${key}`)).toContain('needs-writer');

  const answersTo = (token: string, status: string) =>
    eventually(async () => {
      const curl = `curl -s -o /dev/null -w '%{http_code}' --cacert quorate-cluster/ca.pem`;
      const header = `-H "Authorization: Bearer $(cat ${token})"`;
      expect(await admin.run(`${curl} ${header} https://n2:8000/access`)).toBe(status);
    });
  await admin.run('cp quorate-cluster/reader.token old.token');
  await admin.run('quorate init --replace-tokens monitoring; quorate init --withdraw-tokens');
  await answersTo('old.token', '401');
  await eventually(async () => expect(await admin.run(`curl -s ${key}`)).toBe('hello'));
  await answersTo('quorate-cluster/writer.token', '200');
  await admin.run(`sed -i '/ app$/d' quorate-cluster/tokens`);
  await answersTo('quorate-cluster/writer.token', '401');
  await admin.run('rm quorate-cluster/tokens');
  await eventually(() => expect(n1.log).toContain('cannot be read: ENOENT'));
});

it('the image has the licences of what each of its parts bundles', async () => {
  await using network = new Network();
  const host = network.add('n1');
  await installImage(host);
  for (const [part, notice] of Object.entries({
    'cli/dist': /## commander [^#]*Copyright/,
    '.': /## zod [^#]*Copyright/,
    'dashboard/dist': /## svelte [^#]*Copyright/,
    'node/dist': /## swagger-ui-dist [^#]*Apache License/,
    'playground/dist': /## svelte [^#]*Copyright/,
    'supervisor/dist': /## @fastify\/error [^#]*Copyright/,
  })) {
    expect(readFileSync(host.path(`/quorate/built/${part}/NOTICES.md`), 'utf8')).toMatch(notice);
  }
});
