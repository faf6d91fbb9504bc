import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { eventually } from '../../tools/test-kit/index.mjs';
import { image, installImage } from './hosts/image.js';
import { Network } from './hosts/network.js';
import { Commands, textOf } from './shipped.js';

interface Service {
  readonly entrypoint?: string[];
  readonly command: string[];
  readonly mem_limit?: string;
  readonly environment?: Record<string, string>;
  readonly volumes: (string | { source: string; target: string })[];
}

const { services } = parse(textOf('compose.yaml'), { merge: true }) as {
  services: Record<string, Service>;
};

it('each node has the memory that a pod has', () => {
  expect(textOf('kubernetes.yaml')).toContain('limits: { memory: 2Gi }');
  for (const name of ['n1', 'n2', 'n3']) expect(services[name]?.mem_limit).toBe('2g');
});

it('the services of compose.yaml form a healthy cluster, which their dashboard can only read', async () => {
  await using network = new Network();
  const admin = network.add('admin');
  await installImage(admin);
  await admin.run(new Commands('../docs/operations/deploy.md').with('n1=n1,'));
  const start = async (name: string) => {
    const { entrypoint = image.entrypoint, command, environment, volumes } = services[name]!;
    const host = network.add(name);
    await installImage(host);
    for (const mount of volumes) {
      if (typeof mount !== 'string') admin.copy(mount.source, host, mount.target);
    }
    host.start([...entrypoint, ...command], { ...image, env: { ...image.env, ...environment } });
    return host;
  };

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
