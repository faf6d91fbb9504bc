import { once } from 'node:events';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, Program, temporaryFolder } from '@quorate/test-kit';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { pathOf, textOf } from './shipped.js';

/** A folder without packages. */
const dir = temporaryFolder(afterAll);

/** Copies a built file of a node into that folder. */
function copy(name: string, to = name): string {
  const copied = join(dir, to);
  copyFileSync(pathOf(`../apps/node/dist/${name}`), copied);
  return copied;
}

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

  it('each have an alert if they are a flag for a fault', () => {
    const rows = textOf('../docs/reference/metrics.md').matchAll(/`(\w+).*\| 1 (?:while|if) /g);
    const flags = [...rows].map(([, name]) => name);
    expect(flags.length).toBeGreaterThan(5);
    expect(namesIn('prometheus-rules.yaml')).toEqual(expect.arrayContaining(flags));
  });

  it('are those in docs/reference/metrics.md', () => {
    expect(namesIn('../docs/reference/metrics.md').toSorted()).toEqual(exported.toSorted());
  });
});

async function exportedMetrics(): Promise<string[]> {
  const port = await freePorts(2);
  copy('../package.json', 'package.json');
  const program = copy('main.js');
  await using node = Program.node([program], {
    env: {
      HTTP_SERVER_PORT: String(port),
      RAFT_SERVER_PORT: String(port + 1),
      RAFT_VOLUME_DIR: join(dir, 'data'),
    },
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
  });
  expect(await Promise.race([once(node.child, 'message'), node.exit]), node.output).toContain(
    'ready',
  );
  const text = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
  return [...text.matchAll(/^# TYPE (\w+)/gm)].map(([, name = '']) => name);
}
