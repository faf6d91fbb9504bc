import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { samplesOf, temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it, onTestFinished } from 'vitest';

// These tests need JDK 25, Maven 3.10 and Go 1.27, with access to Maven Central and the Go module proxy.

const generator = 'org.openapitools:openapi-generator-cli:7.27.0';
const maven = 'mvn --batch-mode --quiet';
const documented = samplesOf('docs/reference/rest.md', 'shell').find((sample) =>
  sample.includes('openapi-generator'),
)!;

/** Rejects with the output of the script if it fails. */
function run(cwd: string, script: string): Promise<string> {
  const env = {
    ...process.env,
    TMPDIR: cwd,
    PROGRAMS: join(import.meta.dirname, 'generated-clients'),
  };
  return new Promise((resolve, reject) => {
    execFile('sh', ['-ec', script], { cwd, env, maxBuffer: 2 ** 26 }, (error, output) => {
      if (error === null) resolve(output);
      else reject(new Error(`${error.message}\n${output.slice(-5000)}`));
    });
  });
}

it.each([
  {
    language: 'java',
    build: `${maven} compile dependency:copy-dependencies`,
    start: 'java -cp "target/classes:target/dependency/*" "$PROGRAMS/UseClient.java"',
  },
  {
    language: 'go',
    build: 'go build -mod=mod -o use-client "$PROGRAMS/main.go"',
    start: './use-client',
  },
])(
  'a generated $language client sets, gets, removes, joins, locks, and uses a TTL of 30 days',
  async ({ language, build, start }) => {
    const dir = temporaryFolder(onTestFinished);
    await run(
      dir,
      `${maven} dependency:copy -Dartifact=${generator} -DoutputDirectory=. -Dmdep.stripVersion`,
    );
    await using cluster = await Cluster.prepare(NodeProcess, 2);
    const [first, second] = cluster.nodes as [NodeProcess, NodeProcess];
    await Promise.all([first.start(), second.start()]);
    await cluster.form([first]);

    await run(
      dir,
      documented.replace('http://localhost:8000', first.url).replace('-g go', `-g ${language}`),
    );
    await run(dir, `cd client; ${build}`);
    expect(await run(dir, `cd client; ${start} ${first.url} ${second.raftPort}`)).toBe(
      'ttl 2592000000\nvalue hello\nremoved true\nreleased true\nmembers 2\n',
    );
  },
);
