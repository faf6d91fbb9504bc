import { fileURLToPath } from 'node:url';
import { freePorts, Program, samplesOf, temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { expect, it, onTestFinished } from 'vitest';

const cwd = fileURLToPath(new URL('../../..', import.meta.url));

async function outputOf(script: string): Promise<string> {
  const shell = new Program('sh', ['-ec', script.replaceAll('curl', 'curl --fail-with-body')]);
  expect(await shell.exit, shell.output).toMatchObject({ code: 0 });
  return shell.stdout;
}

it('the commands of the README set, get and remove a key, and join, restart and remove a fourth node', async () => {
  await using cluster = await Cluster.start(HostedNode, 3);
  const port = await freePorts(2);
  const volume = temporaryFolder(onTestFinished);
  const [, keys, start, join, remove] = samplesOf('README.md', 'shell').map((sample) =>
    sample
      .replaceAll(/\b([89])020\b/g, (_, first) => `${first === '8' ? port : port + 1}`)
      .replaceAll(/localhost:800(\d)/g, (_, at) => cluster.nodes[Number(at)]!.url)
      .replace('.quorate', volume),
  );
  expect(await outputOf(keys!)).toMatch(/\}hello\{.*"existed":true\}$/);

  await using extra = new Program('sh', ['-c', `exec env ${start!}`], { cwd });
  const answers = (path: string) => async () => (await fetch(`http://127.0.0.1:${port}${path}`)).ok;
  await extra.until('it listens', answers('/status'));
  await outputOf(join!);
  await extra.until('it is a ready member', answers('/health/ready'));
  await outputOf(`curl -X POST 127.0.0.1:${port}/process/restart`);
  await extra.printed('stopped');
  await extra.until('it is ready again', answers('/health/ready'));

  await outputOf(remove!);
  const leader = await cluster.settled();
  expect(await (await fetch(`${leader.url}/members`)).json()).toMatchObject({
    members: cluster.nodes.map(({ id }) => ({ id })),
  });
});
