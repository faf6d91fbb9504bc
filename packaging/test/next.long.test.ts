import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packBuiltPackage, temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it, onTestFinished } from 'vitest';
import { run } from './bullmq/project.js';

it('the newest Next.js builds a static page that reads a key', async () => {
  await using cluster = await Cluster.start(NodeProcess, 1);
  const node = cluster.nodes[0]!;
  await node.fetch('/set?key=menu&value=tea', { method: 'POST' });

  const project = temporaryFolder(onTestFinished);
  const write = (name: string, text: string) => writeFileSync(join(project, name), text);
  mkdirSync(join(project, 'app'));
  write('package.json', '{}');
  write('app/layout.js', 'export default ({ children }) => <html><body>{children}</body></html>;');
  write(
    'app/page.js',
    `import { connect } from 'quorate/client';
    const db = connect('${node.url}');
    export default async () => <p>{await db.get('menu')}</p>;`,
  );
  const packages = [packBuiltPackage(project), 'next', 'react', 'react-dom'];
  await run(project, 'npm', 'install', '--no-audit', ...packages);
  await run(project, 'env', 'NEXT_TELEMETRY_DISABLED=1', 'npx', 'next', 'build');

  const page = readFileSync(join(project, '.next/server/app/index.html'), 'utf8');
  expect(page).toContain('<p>tea</p>');
});
