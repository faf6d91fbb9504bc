import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { expectPrintedComments, pageProgramsIn } from '@quorate/test-kit/page-programs';
import { it, onTestFinished } from 'vitest';

const root = fileURLToPath(new URL('../../..', import.meta.url));
/** This entry of the package joins several projects. */
const raftEntry = new URL('../../../packaging/raft.js', import.meta.url).href;

it('each sample of the docs is part of a file in examples, or runs as JavaScript and prints what its comments say', async () => {
  await using cluster = await Cluster.start(HostedNode, 3);
  const dir = temporaryFolder(onTestFinished);
  symlinkSync(join(root, 'node_modules'), join(dir, 'node_modules'));
  const programs = pageProgramsIn(root).map(({ page, code }) => ({
    page,
    code: code.replaceAll("'quorate/raft'", `'${raftEntry}'`).replaceAll("'quorate/", "'@quorate/"),
  }));
  await expectPrintedComments(
    programs,
    dir,
    cluster.nodes.map(({ url }) => url),
  );
});
