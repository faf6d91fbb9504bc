import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';

const here = (name: string) => fileURLToPath(new URL(name, import.meta.url));
const textOf = (name: string) => readFileSync(here(name), 'utf8');

interface Compose {
  readonly services: Readonly<
    Record<string, { readonly environment: Readonly<Record<string, string>> }>
  >;
}
interface Manifest {
  readonly kind: string;
  readonly spec: {
    readonly template: {
      readonly spec: { readonly containers: readonly [{ readonly env: { name: string }[] }] };
    };
  };
}

const services = () => {
  const { services: all } = parse(textOf('compose.yaml'), { merge: true }) as Compose;
  return Object.entries(all);
};

/** A folder without packages. */
let dir: string;
beforeAll(() => {
  dir = mkdtempSync(join(tmpdir(), 'quorate-deploy-'));
});
afterAll(() => rmSync(dir, { recursive: true }));

/** Copies a built file of a node into that folder. */
function copy(name: string, to = name): string {
  const copied = join(dir, to);
  copyFileSync(here(`../apps/node/dist/${name}`), copied);
  return copied;
}

describe('the variables that these files set are read by a node', () => {
  let help: string;
  beforeAll(() => {
    // As in quorate.service.
    const program = copy('main.js', 'node.mjs');
    help = execFileSync(process.execPath, [program, '--help'], { encoding: 'utf8' });
  });
  const unknown = (names: readonly string[]) => names.filter((name) => !help.includes(name));

  it('in compose.yaml', () => {
    const names = services().flatMap(([, { environment }]) => Object.keys(environment));
    expect(names).toContain('RAFT_INITIAL_MEMBERS');
    expect(unknown(names)).toEqual([]);
  });

  it('in kubernetes.yaml', () => {
    const manifests = parseAllDocuments(textOf('kubernetes.yaml')).map(
      (document) => document.toJS() as Manifest,
    );
    const set = manifests.find(({ kind }) => kind === 'StatefulSet');
    const names = set?.spec.template.spec.containers[0].env.map(({ name }) => name) ?? [];
    expect(names).toContain('RAFT_INITIAL_MEMBERS');
    expect(unknown(names)).toEqual([]);
  });

  it('in the Dockerfile and in quorate.env', () => {
    const names = `${textOf('Dockerfile')}\n${textOf('quorate.env')}`.match(
      /\b(HTTP|RAFT|QUORATE|LOG)_[A-Z_]+(?==)/g,
    );
    expect(names).toContain('RAFT_VOLUME_DIR');
    expect(unknown(names ?? [])).toEqual([]);
  });
});

it('each service of compose.yaml has its name as node id, and is in the list of initial members', () => {
  for (const [name, { environment }] of services()) {
    expect(environment.RAFT_NODE_ID).toBe(name);
    expect(environment.RAFT_INITIAL_MEMBERS).toContain(`${name}=${name}:9000`);
  }
});

describe('the metrics that a node exports', () => {
  let exported: string[];
  beforeAll(async () => {
    exported = await exportedMetrics();
  });
  const namesIn = (name: string) => [
    ...new Set(textOf(name).match(/\b(quorate|process)_[a-z_]+/g) ?? []),
  ];

  it.each(['prometheus-rules.yaml', 'grafana.json'])('include those that %s uses', (file) => {
    const used = namesIn(file).map((name) => name.replace(/_bucket$/, ''));
    expect(used.length).toBeGreaterThan(5);
    expect(used.filter((name) => !exported.includes(name))).toEqual([]);
  });

  it('are those in docs/metrics.md', () => {
    expect(namesIn('../docs/metrics.md').toSorted()).toEqual(exported.toSorted());
  });
});

async function exportedMetrics(): Promise<string[]> {
  const port = await freePort();
  // As in the image.
  copy('../package.json', 'package.json');
  copy('main.js');
  const program = copy('precompiled.cjs');
  const node = spawn(process.execPath, [program], {
    env: {
      HTTP_SERVER_PORT: String(port),
      RAFT_SERVER_PORT: String(await freePort()),
      RAFT_VOLUME_DIR: join(dir, 'data'),
    },
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  const exit = once(node, 'exit');
  try {
    expect(await Promise.race([once(node, 'message'), exit])).toContain('ready');
    const text = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
    return [...text.matchAll(/^# TYPE (\w+)/gm)].map(([, name = '']) => name);
  } finally {
    node.kill('SIGKILL');
    await exit;
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  return port;
}
