import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { type Client, connect } from '@quorate/client';
import type { Member, NodeStatus } from '@quorate/contract';
import { queue } from '@quorate/queue';
import { hasCounts, startWorker } from '@quorate/queue/test/workers';
import { fileLog } from '@quorate/raft';
import { eventually, freePorts, Program, root, temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { never } from '@quorate/test-kit/promises';
import { Command } from 'commander';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { passOn, serving } from './fixtures.js';
import { quorateAt, script } from './quorate.js';

// The values in each check all differ, so that a swapped or wrong column or field changes the output.

let node: HostedNode;
let db: Client;

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  node = cluster.nodes[0]!;
  db = connect(node.url);
  // From now on, no index equals the term or a count.
  for (let n = 0; n < 20; n++) await db.set('filler', '');
  return () => db.close().then(() => cluster[Symbol.asyncDispose]());
});

/** The lines that a command prints, with ` | ` between the columns of a table. */
async function printed(line: string, url = node.url, input = ''): Promise<string[]> {
  const { code, output, errors } = await quorateAt(url, line.split(' '), input);
  expect(code, errors).toBe(0);
  return output.trimEnd().replaceAll(/ {2,}/g, ' | ').split('\n');
}

async function printedJson(line: string, url?: string, input?: string): Promise<unknown[]> {
  return (await printed(`${line} --json`, url, input)).map((one): unknown => JSON.parse(one));
}

async function expectPrinted(line: string, url: string, lines: string[], json: unknown) {
  expect(await printed(line, url)).toEqual(lines);
  expect(await printedJson(line, url)).toEqual([json]);
}

/** The URL of a proxy of the node that has its own responses to some routes, such as `GET /status`. */
async function mock(responses: Record<string, object>): Promise<string> {
  const address = await serving((request, response) => {
    const body = responses[`${request.method} ${request.url!.split('?')[0]}`];
    if (body) response.setHeader('content-type', 'application/json').end(JSON.stringify(body));
    else passOn(request, response, node.url);
  });
  return `http://${address}`;
}

const written = { index: 801, term: 17 };
const mib = 2 ** 20;

/** The leader `a`, the follower `b` and the learner `c`. */
async function mockCluster() {
  const real = await db.status();
  const routes: Record<string, object>[] = [{}, {}, {}];
  const urls = await Promise.all(routes.map(mock));
  const members = ['a', 'b', 'c'].map((id, at): Member => {
    const role = id === 'c' ? 'learner' : 'voter';
    return { id, role, address: `127.0.0.1:${at + 1}`, url: urls[at]! };
  });
  const list = { members, outgoing: null, configurationIndex: 802, configurationCommitted: true };
  const statuses = members.map(({ id }, at): NodeStatus => {
    const n = 100 * (3 - at);
    const others = members.filter((other) => other.id !== id);
    const peer = {
      state: 'replicate',
      match: n,
      next: n + 1,
      inflight: 0,
      snapshot: null,
    } as const;
    return {
      ...real,
      ...list,
      id,
      features: [...real.features!, 'action:add', 'nicknames'],
      role: at === 0 ? 'leader' : 'follower',
      leader: { id: 'a', address: members[0]!.address, url: urls[0]! },
      peers: at === 0 ? others.map((one) => ({ ...peer, id: one.id, lastContactMs: 1 })) : [],
      connections: others.map((one) => ({ id: one.id, connected: true, error: null, protocol: 2 })),
      term: 13 - at,
      lastTerm: 9 - at,
      lastIndex: n + 4,
      durableIndex: n + 3,
      commitIndex: n + 2,
      appliedIndex: n + 1,
      keys: 41 + at,
      quota: { usedBytes: (at + 1) * 10 * mib, limitBytes: (at + 4) * 10 * mib },
    };
  });
  for (const [at, status] of statuses.entries()) {
    Object.assign(routes[at]!, {
      'GET /status': status,
      'GET /members': list,
      'POST /members/changes': written,
      'POST /leadership/transfer': { ...status, leader: members[1] },
    });
  }
  return { url: urls[0]!, urls, list, statuses };
}

const memberChange = (line: string, summary: string) => async () => {
  const { url, list } = await mockCluster();
  const warning = 'With fewer than three voters, the cluster tolerates no failure.';
  const lines = [summary, 'voters: a, b', 'learners: c', warning];
  await expectPrinted(line, url, lines, { ...written, members: list.members });
};

const lease = { id: 51, ttlMs: 60_000, remainingMs: 42_500 };
const granted = { ...written, id: 51, ttlMs: 60_000 };

/** The fields of a key, all different. */
async function seededKey(key: string) {
  for (const value of ['old', 'older', 'new']) await db.set(key, value);
  const { index, createdIndex } = (await db.getEntry(key))!;
  return { key, value: 'new', encoding: 'utf8', index, createdIndex, version: 3 };
}

const indexOf = async (key: string) => (await db.getEntry(key))!.index;

/** A queue with one worker, and 2 running, 3 waiting, 4 delayed and 5 failed jobs. The clock then moves 7.5 hours on. */
async function seedQueue(prefix: string): Promise<void> {
  const jobs = queue(db.withPrefix(prefix), 'mail');
  const add = async (ids: number[], delayMs = 0) => {
    for (const id of ids) await jobs.add({ to: id + 100 }, { id, delayMs });
  };
  await add([51, 52, 53, 54, 55]);
  const failing = startWorker(jobs, () => Promise.reject(new Error('bounced')), { attempts: 2 });
  await hasCounts(jobs, { failed: 5 });
  await failing.stop();
  await add([21, 22]);
  startWorker(jobs, never, { concurrency: 2 });
  await hasCounts(jobs, { failed: 5, running: 2 });
  await add([31, 32, 33]);
  await add([41, 42, 43, 44], 10 * 86_400_000);
  const { now } = Date;
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => now() + 7.5 * 3_600_000);
  onTestFinished(() => clock.mockRestore());
}

/** Starts the built program, which the commands that run another program need. */
function started(args: readonly string[], env: NodeJS.ProcessEnv = {}): Program {
  const program = Program.node([script, ...args], { env: { ...process.env, ...env } });
  onTestFinished(async () => {
    await program.stop();
  });
  return program;
}

async function offline(stopped: HostedNode, ...args: string[]): Promise<string> {
  const program = started(args, stopped.environment());
  expect((await program.exit).code, program.output).toBe(0);
  return program.stdout;
}

async function newNode(): Promise<HostedNode> {
  const cluster = await Cluster.prepare(HostedNode, 1);
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  return cluster.nodes[0]!;
}

/** A member of a cluster, with its log open. */
async function stoppedNode() {
  const stopped = await newNode();
  await stopped.start({ RAFT_BOOTSTRAP: 'on' });
  await stopped.stop();
  const log = fileLog({ dir: stopped.volumeDir });
  const { identity, base, entries } = await log.open(stopped.id);
  return { stopped, log, clusterId: identity.clusterId, lastIndex: base.index + entries.length };
}

const checks: Record<string, () => Promise<void>> = {
  async status() {
    const { url, urls, list, statuses } = await mockCluster();
    const lines = [
      'NODE | ROLE | TERM | COMMITTED | APPLIED | KEYS | ADDRESS | QUOTA',
      `a | leader | 13 | 302 | 301 | 41 | ${urls[0]} | 25% of 40 MiB`,
      `b | follower | 12 | 202 | 201 | 42 | ${urls[1]} | 40% of 50 MiB`,
      `c | learner | 11 | 102 | 101 | 43 | ${urls[2]} | 50% of 60 MiB`,
      '',
      '2 of 2 voters are available: the cluster tolerates 0 more failures.',
      'Enabled features, which each release must have: nicknames.',
    ];
    const json = statuses.map((status, at) => {
      return { member: list.members[at], status, failureTolerance: 0 };
    });
    await expectPrinted('status', url, lines, json);
  },

  async members() {
    const { url, urls, list } = await mockCluster();
    const lines = [
      'NODE | ROLE | RAFT ADDRESS | HTTP ADDRESS',
      `a | voter | 127.0.0.1:1 | ${urls[0]}`,
      `b | voter | 127.0.0.1:2 | ${urls[1]}`,
      `c | learner | 127.0.0.1:3 | ${urls[2]}`,
    ];
    await expectPrinted('members', url, lines, list);
  },
  'members add': memberChange('members add c 127.0.0.1:3 --learner', 'added c as a learner'),
  'members remove': memberChange('members remove d', 'removed d'),
  'members promote': memberChange('members promote b', 'b is a voter'),
  'members demote': memberChange('members demote c', 'c is a learner'),

  async transfer() {
    const { url } = await mockCluster();
    expect(await printed('transfer', url)).toEqual(['the leader is b']);
    expect(await printedJson('transfer', url)).toMatchObject([{ id: 'a', leader: { id: 'b' } }]);
  },

  async health() {
    const text = 'healthy: the cluster has a leader and a quorum';
    await expectPrinted('health', node.url, [text], { healthy: true });
    expect(await printed('health --writes')).toEqual([`${text} that stores entries`]);
  },

  async set() {
    expect(await printed('set set/a 1')).toEqual([`written by entry ${await indexOf('set/a')}`]);
    const { term } = await db.status();
    expect(await printedJson('set set/b 1')).toEqual([{ index: await indexOf('set/b'), term }]);
  },

  async get() {
    const id = Number(await printed('leases grant 1h'));
    await seededKey('get');
    await printed(`set get leased --lease ${id}`);
    const ttlMs = expect.closeTo(3_600_000, -6) as number;
    const json = { key: 'get', value: 'leased', encoding: 'utf8', ttlMs, lease: id };
    await expectPrinted('get get', node.url, ['leased'], { ...json, index: await indexOf('get') });
  },

  async list() {
    await expectPrinted('list list/', node.url, ['list/a\t"new"'], await seededKey('list/a'));
  },

  async remove() {
    for (const key of ['remove/a', 'remove/b']) await db.set(key, '');
    expect(await printed('remove remove/a')).toEqual(['removed']);
    expect(await printed('remove remove/a')).toEqual(['the key did not exist']);
    expect(await printedJson('remove remove/b')).toMatchObject([{ existed: true }]);
  },

  async increment() {
    await db.set('increment', '700');
    await expectPrinted('increment increment --by 4', node.url, ['704'], { value: 708 });
  },

  async txn() {
    await db.set('txn/n', '700');
    const then = [
      { type: 'increment', key: 'txn/n', by: 4 },
      { type: 'set', key: 'txn/a', value: 'one' },
      { type: 'get', key: 'txn/a' },
      { type: 'get', key: 'txn/b' },
      { type: 'touch', key: 'txn/a', ttlMs: 600_000 },
      { type: 'touch', key: 'txn/b', ttlMs: 600_000 },
      { type: 'remove', key: 'txn/a' },
      { type: 'remove', key: 'txn/b' },
    ];
    expect(await printed('txn', node.url, JSON.stringify({ then }))).toEqual([
      `entry ${await indexOf('txn/n')} ran "then"`,
      '704',
      'written',
      'txn/a\t"one"',
      'the key does not exist',
      'touched',
      'the key does not exist',
      'removed',
      'the key did not exist',
    ]);
  },

  async watch() {
    const keys = started(['watch', 'watch/', '--url', node.url]);
    const locks = started(['watch', '--lock', 'watched', '--url', node.url]);
    await Promise.all([keys.printed('reset'), locks.printed('reset')]);
    const set = await db.set('watch/a', 'one');
    const removed = await db.remove('watch/a');
    const token = await db.lock('watched', (held) => held.token, { value: 'ann' });
    await Promise.all([keys.printed('remove\twatch/a\n'), locks.printed('free\twatched\n')]);
    expect(keys.stdout).toContain(
      `\n${set.index}\tset\twatch/a\t"one"\n${removed.index}\tremove\twatch/a\n`,
    );
    expect(locks.stdout).toContain(`\theld\twatched\t"ann"\t${token}\n`);
  },

  async import() {
    for (const key of ['c1', 'c2', 'i1', 'i2', 'i3']) await db.set(`import/${key}`, key[0]!);
    const input = ['n1', 'c1', 'c2', 'i1', 'i2', 'i3']
      .map((key) => JSON.stringify({ key: `import/${key}`, value: 'i' }))
      .join('\n');
    expect(await printed('import --dry-run', node.url, input)).toEqual([
      'new\timport/n1',
      'changed\timport/c1\tvalue',
      'changed\timport/c2\tvalue',
      '1 new, 2 changed, 3 identical. Nothing was written.',
    ]);
    expect(await printedJson('import', node.url, input)).toEqual([{ imported: 6 }]);
  },

  async usage() {
    const parts = { keys: 901, leases: 12, locks: 13, states: 14, results: 15 };
    const usage = {
      keys: 29,
      usedBytes: 900,
      quota: { usedBytes: 955, limitBytes: 8 * mib, parts },
      limits: [{ prefix: 'l/', usedBytes: 70, limitBytes: 200, percent: null, source: 'operator' }],
      largestFolders: [{ prefix: 'f/', keys: 21, usedBytes: 600 }],
      largestKeys: [{ key: 'k', usedBytes: 250 }],
    };
    const lines = [
      ['SIZE | PART', '901 bytes | keys', '12 bytes | leases', '13 bytes | locks'],
      ['14 bytes | named states', '15 bytes | kept results'],
      ['955 bytes | in all, of a quota of 8 MiB', ''],
      ['SIZE | LIMIT | FULL | SET BY | PREFIX', '70 bytes | 200 bytes | 35% | operator | l/', ''],
      ['SIZE | KEYS | FOLDER', '600 bytes | 21 | f/', '300 bytes | 8 | (other keys)', ''],
      ['SIZE | KEY', '250 bytes | k'],
    ];
    await expectPrinted('usage', await mock({ 'GET /usage': usage }), lines.flat(), usage);
  },

  async leases() {
    const url = await mock({ 'GET /leases': { items: [lease], next: null } });
    const lines = ['LEASE | TTL | LEFT', '51 | 60s | 42.5s'];
    await expectPrinted('leases', url, lines, { leases: [lease] });
  },

  async 'leases show'() {
    const details = { ...lease, keys: ['a-key'], locks: ['a-lock'] };
    const lines = ['LEASE | TTL | LEFT', '51 | 60s | 42.5s', 'key\ta-key', 'lock\ta-lock'];
    const url = await mock({ 'GET /leases/51': details });
    await expectPrinted('leases show 51', url, lines, details);
  },

  async 'leases grant'() {
    const url = await mock({ 'POST /leases': granted });
    await expectPrinted('leases grant 1m', url, ['51'], granted);
  },

  async 'leases renew'() {
    const url = await mock({ 'POST /leases/51/renew': granted });
    await expectPrinted('leases renew 51', url, ['renewed for 60s'], granted);
  },

  async 'leases revoke'() {
    const [id] = await printed('leases grant 1h');
    expect(await printed(`leases revoke ${id}`)).toEqual(['revoked']);
    expect(await printed(`leases revoke ${id}`)).toEqual(['the lease did not exist']);
  },

  async lock() {
    const file = join(temporaryFolder(onTestFinished), 'variables');
    const command = `echo $QUORATE_FENCING_TOKEN $QUORATE_FENCE >"$0"`;
    const before = await db.lock('lock', (held) => held.token);
    await quorateAt(node.url, ['lock', 'lock', '--', 'sh', '-c', command, file]);
    const after = await db.lock('lock', (held) => held.token);
    const [token, fence] = readFileSync(file, 'utf8').trim().split(' ');
    expect(fence).toBe(`lock:${token}`);
    expect(Number(token)).toBeGreaterThan(before);
    expect(Number(token)).toBeLessThan(after);
  },

  async locks() {
    const numbers = { token: 61, lease: 51, request: 7, waiters: 4 };
    const locks = [{ name: 'cron', ...numbers, value: 'ann', encoding: 'utf8', queue: [] }];
    const url = await mock({ 'GET /locks': { items: locks, next: null } });
    const lines = ['LOCK | TOKEN | LEASE | WAITERS | VALUE', 'cron | 61 | 51 | 4 | ann'];
    await expectPrinted('locks', url, lines, { locks });
  },

  async unlock() {
    const removed = { ...written, existed: true };
    const url = await mock({ 'DELETE /lock-holders': removed });
    await expectPrinted('unlock cron', url, ['unlocked'], removed);
    expect(await printed('unlock cron')).toEqual(['there was no such holder']);
  },

  async queues() {
    await seedQueue('shop/');
    await eventually(async () =>
      expect(await printed('queues --prefix shop/')).toEqual([
        'QUEUE | PREFIX | KIND | WAITING | DELAYED | RUNNING | FAILED | WORKERS | OLDEST DUE | PAUSED',
        'mail | shop/ | quorate | 3 | 4 | 2 | 5 | 1 | 7h | no',
      ]),
    );
    const oldestDueMs = expect.closeTo(7.5 * 3_600_000, -6) as number;
    expect(await printedJson('queues --prefix shop/')).toMatchObject([
      { name: 'mail', waiting: 3, delayed: 4, running: 2, failed: 5, workers: 1, oldestDueMs },
    ]);
  },

  async 'queues list'() {
    await seedQueue('blog/');
    const first = (state: string) => printed(`queues list blog/mail ${state} --limit 1`);
    const header = (third: string) => `ID | ATTEMPTS | ${third} | DATA | ERROR`;
    expect(await first('waiting')).toEqual([header('DUE'), '31 | 0 | 7h ago | {"to":131}']);
    expect(await first('delayed')).toEqual([header('DUE'), '41 | 0 | in 9d | {"to":141}']);
    expect(await first('failed')).toEqual([
      header('FAILED'),
      '51 | 2 | 7h ago | {"to":151} | bounced',
    ]);
    expect(await first('running')).toEqual([
      header('WORKER'),
      `21 | 1 | ${hostname()}, process ${process.pid} | {"to":121}`,
    ]);
  },

  async 'queues run'() {
    await queue(db, 'later').add(0, { id: 41, delayMs: 3_600_000 });
    expect(await printed('queues run later 41')).toEqual(['ended the delay of 1 job']);
  },

  async snapshot() {
    const [file, other] = ['a', 'b'].map((name) => join(temporaryFolder(onTestFinished), name));
    const lines = await printed(`snapshot ${file}`);
    const [{ index }] = (await printedJson(`verify ${file}`)) as [{ index: number }];
    expect(lines).toEqual([`saved the state up to entry ${index} in ${file}`]);
    const json = await printedJson(`snapshot ${other}`);
    expect(json).toEqual(await printedJson(`verify ${other}`));
    expect(json).toMatchObject([{ file: other, keys: await db.count() }]);
  },

  async restore() {
    const empty = await newNode();
    const file = join(import.meta.dirname, 'exports/released.snapshot');
    expect(await offline(empty, 'restore', file, '--address', '127.0.0.1:7')).toContain(
      `n1 is the first member of a new cluster, at 127.0.0.1:7, with the data from ${file}.\n` +
        `It includes the writes up to entry 5, and no later ones. The volume is ${empty.volumeDir}.\n`,
    );
  },

  async recover() {
    const { stopped, log, clusterId, lastIndex } = await stoppedNode();
    const entries = [1, 2].map((n) => {
      return { index: lastIndex + n, term: 70, type: 'noop', data: new Uint8Array() } as const;
    });
    const hardState = { term: 90, votedFor: null };
    await log.write([{ id: 1, hardState, base: null, commit: lastIndex + 1, entries }]);
    await log.close();
    expect((await offline(stopped, 'recover')).split('\n', 3)).toEqual([
      `n1 is a voter of the cluster ${clusterId}. Its latest term is 90.`,
      `Its log ends at index ${lastIndex + 2}, term 70. It is known to be committed up to index ${lastIndex + 1}.`,
      `The members in its log: n1 (voter, 127.0.0.1:${stopped.raftPort}).`,
    ]);
  },

  async 'forget-cluster'() {
    const { stopped, log } = await stoppedNode();
    const claimants = ['c7', 'c8'].map((clusterId) => ({ nodeId: 'n2', clusterId, address: null }));
    await log.writeNotes!({ rollback: null, claimants });
    await log.close();
    expect(await offline(stopped, 'forget-cluster', 'c7')).toBe(
      'n1 has forgotten the cluster c7. It does not serve yet, because these clusters also claim it: c8.\n',
    );
  },

  async node() {
    const own = await newNode();
    const program = started(['node'], own.environment());
    await program.printed('allows a quota');
    expect(program.output).toContain(
      `listening: HTTP ${own.url}, raft 127.0.0.1:${own.raftPort}, volume ${own.volumeDir}\n`,
    );
  },

  async dashboard() {
    const port = await freePorts(1);
    const program = started(['dashboard', '--url', node.url, '--port', String(port)]);
    await program.printed('\n');
    expect(program.stdout).toBe(`The dashboard of n1: http://localhost:${port}\n`);
  },
};

/** The commands whose values another test checks: its file, and a part of its name. */
const checkedElsewhere: Record<string, readonly [file: string, test: string]> = {
  compare: ['apps/cli/test/compare.slow.test.ts', '`compare` names the replica that differs'],
  history: ['apps/cli/test/undo.slow.test.ts', "the manual's commands find and undo"],
  undo: ['apps/cli/test/undo.slow.test.ts', "the manual's commands find and undo"],
  start: ['apps/supervisor/src/cli/ready-text.test.ts', 'names the leader, and the URL of each'],
  export: ['apps/cli/test/recorded-files.slow.test.ts', 'reads an export of 0.1c'],
  verify: ['apps/cli/test/backup.slow.test.ts', '`verify` prints the index and the number of keys'],
  init: ['apps/cli/test/init.slow.test.ts', "a local node's start command finds its settings"],
  'limit set': ['apps/cli/test/limits.slow.test.ts', 'a limit refuses writes until it is removed'],
  'limit list': ['apps/cli/test/limits.slow.test.ts', '`list` and `usage` print its use'],
  'limit remove': ['apps/cli/test/limits.slow.test.ts', '`remove` says that the limit'],
  'queues retry': ['apps/cli/test/queues.slow.test.ts', 'and retries or removes them'],
  'queues remove': ['apps/cli/test/queues.slow.test.ts', 'and retries or removes them'],
  'queues cancel': ['apps/cli/test/queues.slow.test.ts', 'takes a name with its prefix'],
  completion: ['apps/cli/test/completion.test.ts', 'complet'],
};

it.each(Object.entries(checks))('`quorate %s` prints the right values', (_, check) => check());

it('each command has a test of the values that it prints', async () => {
  const parse = vi.spyOn(Command.prototype, 'parseAsync');
  onTestFinished(() => parse.mockRestore());
  await printed('--version');
  const namesBelow = (parent: Command): string[] =>
    parent
      .createHelp()
      .visibleCommands(parent)
      .filter((command) => command.name() !== 'help')
      .flatMap((command) => [
        command.name(),
        ...namesBelow(command).map((name) => `${command.name()} ${name}`),
      ]);
  // `limit` alone prints only its help.
  const rows = ['limit', ...Object.keys(checks), ...Object.keys(checkedElsewhere)];
  expect(rows.sort()).toEqual(namesBelow(parse.mock.contexts[0] as Command).sort());
  for (const [file, test] of Object.values(checkedElsewhere)) {
    expect(readFileSync(join(root, file), 'utf8'), file).toContain(test);
  }
});
