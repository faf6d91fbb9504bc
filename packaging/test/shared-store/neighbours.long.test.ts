import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  eventually,
  freePorts,
  packBuiltPackage,
  Program,
  samplesOf,
  temporaryFolder,
  until,
} from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { likeContainer, withMemoryLimit } from '@quorate/test-kit/clusters/memory-limit';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { io, type Socket } from 'socket.io-client';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { pathOf } from '../../entries.js';
import { run } from '../bullmq/project.js';

const MIB = 2 ** 20;
const memory = 512 * MIB;
const loadMs = Number(process.env.LOAD_SECONDS ?? 300) * 1000;
/** The browsers in the lobby. Each new one replaces the oldest. */
const crowdSize = 300;
const project = temporaryFolder(afterAll);

beforeAll(async () => {
  const installed = join(project, 'node_modules/quorate');
  mkdirSync(installed, { recursive: true });
  await run(installed, 'tar', '-xzf', packBuiltPackage(project), '--strip-components=1');
  const peers = 'bullmq cache-manager express express-rate-limit express-session keyv socket.io';
  const others = ['socket.io-adapter', 'rate-limiter-flexible', 'graphql-subscriptions'];
  for (const peer of [...peers.split(' '), ...others]) {
    symlinkSync(pathOf(`node_modules/${peer}`), join(project, 'node_modules', peer));
  }
  cpSync(pathOf('packaging/test/shared-store'), project, { recursive: true });
  writeFileSync(join(project, 'adapters.mjs'), adaptersModule());
});

/** The adapters of the manual as a function of a client, without the examples that open and close their own. */
function adaptersModule(): string {
  const code = samplesOf('docs/applications/adapters.md', 'code').slice(1, -1).join('');
  const imports = /^import .*/gm;
  return `${code.match(imports)!.join('')}
    export default async (db) => {
      ${code.replaceAll(imports, '').replaceAll(/^console\.log.*/gm, '')}
      return { RateLimiterQuorate, secondaryStorage, pubsub };
    };`;
}

async function startNodes(cluster: Cluster<NodeProcess>): Promise<void> {
  const { nodes } = cluster;
  for (const node of nodes) node.launcher = withMemoryLimit(memory) ?? [];
  const hasCgroups = nodes.every(({ launcher }) => launcher.length > 0);
  await Promise.all(nodes.map((node) => node.start(hasCgroups ? {} : likeContainer)));
  await cluster.form();
}

/** Runs the page's commands, and sets each prefix limit in its table. */
async function setLimitsOf(page: string, urls: string): Promise<void> {
  const text = readFileSync(new URL(`../../../${page}`, import.meta.url), 'utf8');
  const limits = [...text.matchAll(/`(\S+\/)` (\d+%)/g)].map(
    ([, prefix, size]) => `quorate limit set ${prefix} ${size}`,
  );
  expect(limits).toHaveLength(12);
  const quorate = 'quorate() { node node_modules/quorate/built/cli/bin/quorate.js "$@"; }';
  const script = [`export QUORATE_URL=${urls}`, quorate, ...samplesOf(page, 'shell'), ...limits];
  await run(project, 'bash', '-ec', script.join('\n'));
}

/** Returns the URL of the replica. */
async function startApp(urls: string): Promise<string> {
  const port = await freePorts(1);
  const app = Program.node(['app.mjs', urls, `${port}`, './adapters.mjs'], { cwd: project });
  onTestFinished(() => app.signal('SIGKILL'));
  await app.printed('listening');
  return `http://127.0.0.1:${port}`;
}

/** Starts the nodes with the guide's limits, and returns the URLs of two replicas. */
async function setUp(cluster: Cluster<NodeProcess>): Promise<string[]> {
  await startNodes(cluster);
  const urls = cluster.nodes.map(({ url }) => url).join();
  await setLimitsOf('docs/applications/prefix-limits.md', urls);
  return [await startApp(urls), await startApp(urls)];
}

async function ask(method: string, url: string, cookie = ''): Promise<string> {
  return (await fetch(url, { method, headers: { cookie } })).text();
}

/** Logs in at one replica, and returns the name that the other one knows for that cookie. */
async function logIn(user: string, [here, there]: readonly string[]): Promise<string> {
  const login = await fetch(`${here}/login/${user}`, { method: 'POST' });
  const answer = await login.text();
  if (!login.ok) return answer;
  return ask('GET', `${there}/me`, login.headers.getSetCookie()[0]);
}

function openBrowser(url: string): Socket {
  const extraHeaders = { cookie: `sid=${'c'.repeat(400)}` };
  const socket = io(url, { transports: ['websocket'], forceNew: true, extraHeaders });
  onTestFinished(() => void socket.disconnect());
  return socket;
}

/** Takes steps for the time of the load, at most one in `everyMs`. Returns how often each result came. */
async function repeat(everyMs: number, step: (n: number) => Promise<string>) {
  const counts: Record<string, number> = {};
  for (let n = 0, end = Date.now() + loadMs; Date.now() < end; n++) {
    const [result] = await Promise.all([step(n), sleep(everyMs)]);
    counts[result] = (counts[result] ?? 0) + 1;
  }
  return counts;
}

it(
  'with the prefix limits of the manual, no login, rate limit or lock fails beside a chat, a cache and a queue that grow without end',
  { timeout: loadMs + 600_000 },
  async () => {
    await using cluster = await Cluster.prepare(NodeProcess, 3);
    const apps = await setUp(cluster);
    const app = (n: number) => apps[n % 2]!;

    const [speaker, listener] = [openBrowser(app(0)), openBrowser(app(1))];
    await speaker.emitWithAck('join', 'talk');
    await until('both are present', async () => (await listener.emitWithAck('join', 'talk')) === 2);
    let heard = 0;
    listener.on('said', () => heard++);
    const lobby: Socket[] = [];
    let mostUsed = 0;

    const [logins, locks, messages, joins, pages, jobs, events] = await Promise.all([
      repeat(100, async (n) => {
        const name = await logIn(`user${n}`, [app(n), app(n + 1)]);
        return name === `user${n}` ? 'known' : name;
      }),
      repeat(100, (n) => ask('POST', `${app(n)}/lock/report${n % 10}`)),
      repeat(25, () => speaker.emitWithAck('say', 'talk', 's'.repeat(10_000)).then(() => 'sent')),
      repeat(100, async (n) => {
        if (lobby.length === crowdSize) lobby.shift()!.disconnect();
        lobby.push(openBrowser(app(n)));
        const present: unknown = await lobby.at(-1)!.emitWithAck('join', 'lobby');
        return typeof present === 'number' ? 'counted' : String(present);
      }),
      repeat(20, (n) => ask('GET', `${app(n)}/page/${n}`)),
      repeat(20, (n) => ask('POST', `${app(n)}/mail`)),
      repeat(100, (n) => ask('POST', `${app(n)}/graphql`)),
      repeat(1000, async (n) => {
        const { usedBytes, limitBytes } = (await cluster.nodes[n % 3]!.status()).quota!;
        mostUsed = Math.max(mostUsed, usedBytes / limitBytes!);
        return 'measured';
      }),
    ]);
    const peaks = await Promise.all(cluster.nodes.map((node) => node.residentBytes('VmHWM')));
    const peakMiB = Math.round(Math.max(...peaks) / MIB);
    console.info({ logins, locks, messages, joins, pages, jobs, events, mostUsed, peakMiB });

    expect(Object.keys(logins)).toEqual(['known']);
    expect(Object.keys(locks)).toEqual(['held']);
    expect(Object.keys(joins)).toEqual(['counted']);
    expect(Object.keys(pages)).toEqual(['miss']);
    expect(Object.keys(jobs)).toEqual(['added', 'quota-exceeded']);
    expect(Object.keys(events)).toEqual(['published']);
    expect(Math.max(...peaks)).toBeLessThan(memory);
    await eventually(() => expect(heard).toBe(messages.sent));

    // The rate limit still counts across the replicas.
    for (let n = 0; n < 10; n++) expect(await ask('POST', `${app(n)}/login/ann`)).toBe('welcome');
    expect(await ask('POST', `${app(0)}/login/ann`)).toMatch(/^Too many requests/);

    // The cache is full, and takes entries again after it has been cleared.
    const isCached = async (id: string) => {
      await ask('GET', `${app(0)}/page/${id}`);
      return (await ask('GET', `${app(1)}/page/${id}`)) === 'hit';
    };
    expect(await isCached('before-clearing')).toBe(false);
    await eventually(async () => {
      await ask('DELETE', `${app(0)}/pages`);
      expect(await isCached('after-clearing')).toBe(true);
    });

    // No job is lost, and a worker that starts in the full prefix empties it.
    expect(await ask('GET', `${app(0)}/backlog`)).toBe(`${jobs.added}`);
    expect(await ask('POST', `${app(1)}/worker`)).toBe('started');
    await until('no job waits', async () => (await ask('GET', `${app(0)}/backlog`)) === '0');
    expect(await ask('POST', `${app(0)}/mail`)).toBe('added');

    for (const browser of lobby) browser.disconnect();
    await until(
      'the lobby is empty',
      async () => (await speaker.emitWithAck('join', 'lobby')) === 1,
    );
  },
);

it(
  'each workload of "Prefix limits for add-ons" stops at its own limit, while logins and locks continue',
  { timeout: 600_000 },
  async () => {
    await using cluster = await Cluster.prepare(NodeProcess, 3);
    const apps = await setUp(cluster);
    const post = (path: string) => ask('POST', `${apps[0]}${path}`);
    const folders = 'bullmq queues topics cache keyv rate-limit throttler limiter auth app';
    for (const folder of folders.split(' ')) {
      expect(await post(`/fill?prefix=${folder}/`)).toContain(`'${folder}/'`);
      expect(await logIn(folder, apps)).toBe(folder);
      expect(await post('/lock/report')).toBe('held');
    }

    const login = await fetch(`${apps[0]}/login/ann`, { method: 'POST' });
    expect(await post('/fill?prefix=sessions/')).toContain("'sessions/'");
    expect(await ask('GET', `${apps[1]}/me`, login.headers.getSetCookie()[0])).toBe('ann');
    expect([await post('/lock/report'), await post('/getdel')]).toEqual(['held', 'taken']);
    console.info((await cluster.nodes[0]!.status()).quota);
  },
);
