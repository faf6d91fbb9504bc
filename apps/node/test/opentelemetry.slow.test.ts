import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { SpanStatusCode } from '@opentelemetry/api';
import { Program, root, samplesOf, temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { expect, it, onTestFinished } from 'vitest';

const callers = new URL('traced-callers.mjs', import.meta.url);
const page = join(root, 'docs/applications/connections.md');
const sample = samplesOf(page, 'code').join('');

it.each(['remote', 'embedded'])(
  'with the documented subscriber, each of 64 concurrent traces shows its write, without the key: %s',
  async (kind) => {
    await using cluster = kind === 'remote' ? await Cluster.start(HostedNode, 1) : null;
    const script = `${sample}await import('${callers.href}');`;
    await using program = Program.node(['--input-type=module', '--eval', script], {
      cwd: import.meta.dirname,
      env: cluster ? { QUORATE_URL: cluster.nodes[0]!.url } : {},
    });
    expect(await program.exit, program.output).toMatchObject({ code: 0 });
    expect(JSON.parse(program.output)).toMatchObject(
      Array.from({ length: 64 }, (_, caller) => ({
        caller,
        name: 'quorate set',
        status: { code: caller === 0 ? SpanStatusCode.ERROR : SpanStatusCode.UNSET },
      })),
    );
    expect(program.output).not.toContain('logins/');
  },
);

it('with the documented change, the subscriber compiles in strict TypeScript', async () => {
  const [, plain, typed] = /TypeScript, replace `(.+?)` with `(.+?)`/.exec(
    readFileSync(page, 'utf8'),
  )!;
  const cwd = temporaryFolder(onTestFinished);
  symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'));
  writeFileSync(join(cwd, 'tracing.mts'), sample.replace(plain!, typed!));
  const args = '--strict --noEmit --skipLibCheck --module nodenext --types node tracing.mts';
  await using tsc = new Program(join(root, 'node_modules/.bin/tsc'), args.split(' '), { cwd });
  expect(await tsc.exit, tsc.output).toMatchObject({ code: 0 });
});
