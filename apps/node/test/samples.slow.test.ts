import { readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Program, samplesOf, temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { expect, it, onTestFinished } from 'vitest';

const root = fileURLToPath(new URL('../../..', import.meta.url));

/** Another test runs all samples of each of these pages. */
const runElsewhere = [
  'docs/applications/first-app.md', // packaging/test/tutorials.slow.test.ts
  'docs/reference/stream.md', // openapi.slow.test.ts
];

const filesIn = (folder: string, extension: string) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith(extension) && !/^api\/|node_modules/.test(name))
    .map((name) => `${folder}/${name}`);

const withoutIndent = (code: string) => code.replaceAll(/^ +/gm, '').trim();
const examples = filesIn('examples', '.ts').map((file) =>
  withoutIndent(readFileSync(join(root, file), 'utf8')),
);

/** A sample may leave out what an example has between its paragraphs, such as the lines after the imports. */
const isInExample = (sample: string) =>
  examples.some((example) =>
    sample.split('\n\n').every((paragraph) => example.includes(withoutIndent(paragraph))),
  );

/** The samples of a page that are in no example form one program. */
const programs = ['README.md', 'libs/raft/README.md', ...filesIn('docs', '.md')]
  .filter((page) => !runElsewhere.includes(page))
  .map((page) => ({ page, samples: samplesOf(page, 'code').filter((one) => !isInExample(one)) }))
  .filter(({ samples }) => samples.length > 0);

// One process runs the pages in turn, because loading the libraries takes longer than the samples.
it('each sample of the docs is part of a file in examples, or runs as JavaScript and prints what its comments say', async () => {
  await using cluster = await Cluster.start(HostedNode, 3);
  const dir = temporaryFolder(onTestFinished);
  symlinkSync(join(root, 'node_modules'), join(dir, 'node_modules'));
  let script = '';
  let expected = '';
  for (const { page, samples } of programs) {
    const code = samples
      .join('')
      .replaceAll(/'quorate\/(stores|topic|socket\.io)'/g, "'quorate/client/$1'")
      .replaceAll(/'quorate\/(queue|bullmq)'/g, "'quorate/jobs/$1'")
      .replaceAll("'quorate/", "'@quorate/")
      .replaceAll(/http:\/\/localhost:800(\d)/g, (_, i: string) => cluster.nodes[Number(i)]!.url);
    const file = `${page.replaceAll('/', '-')}.mjs`;
    writeFileSync(join(dir, file), code);
    script += `console.log('${page}'); await import('./${file}');`;
    expected += `${page}\n${code.match(/(?<=; \/\/ ).*\n/g)?.join('') ?? ''}`;
  }
  const program = Program.node(['--input-type=module', '-e', script], { cwd: dir, env: {} });
  onTestFinished(() => program.signal('SIGKILL'));
  expect(await program.exit, program.output).toMatchObject({ code: 0 });
  expect(program.output).toBe(expected);
});
