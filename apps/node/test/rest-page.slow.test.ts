import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { Replicated } from '@quorate/typed';
import { routes } from '@quorate/services/routes';
import { samplesOf } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { expect, it, onTestFinished } from 'vitest';
import { newLease } from './coordination-requests.js';

const page = readFileSync(new URL('../../../docs/reference/rest.md', import.meta.url), 'utf8');

/** The fields that the page shows of a state's history, in their order. */
const history = new RegExp(
  Object.entries(JSON.parse(/(?<=```json\n)[^`]+/.exec(page)![0]) as object)
    .map(([name, value]) => `"${name}":${JSON.stringify(value)}`.replaceAll(/\W/g, '\\$&'))
    .join('.*'),
);

const empty: Record<string, number> = {};
class Stock extends Replicated(empty, {
  add: (state, sku: string, n: number) => (state[sku] = (state[sku] ?? 0) + n),
}) {}

/** The responses that the page shows for join, set, get and remove, with any index and term. */
const shown = samplesOf('docs/reference/rest.md', 'output').map(
  (text) => new RegExp(`^${text.trim().replaceAll(/\W/g, '\\$&').replaceAll(/\d+/g, '\\d+')}$`),
);

/** The `reset` that the page shows, line by line, with any indexes. */
const reset = new RegExp(
  RegExp.escape(/^event: reset\n(data: .*\n)+/m.exec(page)![0]).replaceAll(
    /(?<=\\x3a)\d+/g,
    '\\d+',
  ),
);

/** What each sample prints, in the order of the page. */
const outputs = [
  ...shown,
  /^\{"index":\d+,"term":\d+\}\+1 555 0100$/,
  /^\{"index":\d+,"term":\d+\}hello$/,
  /"removed":1\b/,
  /^\{"index":\d+,"term":\d+\}$/,
  /"key":"greeting".*"value":"hello".*"next":null/,
  /"succeeded":true/,
  /"token":\d+.*"value":"host-1".*"existed":true/,
  reset,
  /^\{"results":\[\{"index".*"key-not-found".*"existed":false/,
  history,
  /^\{"index":\d+,"term":\d+\}$/,
  /"effect":\{"type":"cut"\}/,
];

it('docs/reference/rest.md names the path of each route', () => {
  const paths = Object.values(routes).map(({ at }) => /\/[\w-]+/.exec(at)![0]);
  expect(paths.filter((path) => !new RegExp(`${path}(?![\\w-])`).test(page))).toEqual([]);
});

it('each curl sample in docs/reference/rest.md gets the answer that the page describes', async () => {
  // process.slow.test.ts runs the samples that need a real process.
  const samples = samplesOf('docs/reference/rest.md', 'shell').filter(
    (sample) => sample.includes('curl') && !sample.includes('/process/'),
  );
  expect(samples).toHaveLength(outputs.length);

  await using cluster = await Cluster.prepare(HostedNode, 3, { QUORATE_CHAOS: 'on' });
  const { nodes } = cluster;
  const stock = new Stock();
  nodes[0]!.states = { stock };
  await Promise.all(nodes.map((node) => node.start()));
  // The samples add the other two nodes.
  await cluster.form(nodes.slice(0, 1));
  await stock.add('tea', 5);
  // A prefix that is cut at its `#` would remove this key too.
  await nodes[0]!.fetch('/kv/users', { method: 'PUT' });
  await nodes[0]!.fetch('/set?key=config/color&value=green');
  await nodes[0]!.fetch('/set?key=config/size&value=3');
  const lease = await newLease(nodes[0]!);

  for (const [at, sample] of samples.entries()) {
    const script = sample
      .replaceAll(/localhost:800(\d)/g, (_, i) => nodes[Number(i)]!.url)
      .replaceAll(/(?<=[:=])900(\d)\b/g, (_, i) => `${nodes[Number(i)]!.raftPort}`)
      .replaceAll('lease=7', `lease=${lease}`);
    // The sample of a watch runs until its node stops.
    const shell = spawn('sh', ['-c', script], { env: { PATH: process.env.PATH } });
    onTestFinished(() => void shell.kill());
    let output = '';
    shell.stdout.on('data', (piece) => (output += String(piece)));
    await expect.poll(() => output, { message: sample, timeout: 120_000 }).toMatch(outputs[at]!);
    if (sample.includes('/join')) await cluster.settled(nodes.slice(0, 2));
  }
});
