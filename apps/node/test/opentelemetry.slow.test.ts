import { SpanStatusCode } from '@opentelemetry/api';
import { Program, samplesOf } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { expect, it } from 'vitest';

const callers = new URL('traced-callers.mjs', import.meta.url);
const sample = samplesOf('docs/applications/connections.md', 'code').join('');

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
