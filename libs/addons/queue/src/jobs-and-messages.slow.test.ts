import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { type Client, connect } from '@quorate/client';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import {
  App,
  expectNone,
  type Line,
  runShuffled,
  seed,
  type Step,
} from '@quorate/test-kit/clusters/disturbed-apps';
import { faults } from '@quorate/test-kit/clusters/leader-faults';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { topic } from '@quorate/topic';
import { expect, onTestFinished, test } from 'vitest';
import { queue } from './index.js';

const script = fileURLToPath(new URL('test/jobs-and-messages-app.mjs', import.meta.url));
const root = 'queues/jobs/v1/';
const ttlMs = 3000;
const attempts = 4;
/** Jobs that kill or pause their worker. A fault can come before a pause, so there are several. */
const harmfulJobs = ['kills/0', 'pauses/0', 'pauses/1', 'pauses/2'];

/** A line that a process has printed. The id of a job or message is `PROCESS.START/NUMBER`. */
interface Report extends Line {
  readonly attempt: number;
  readonly isEarly?: boolean;
}

const reports: Report[] = [];
const reported = (type: string, from = '') =>
  reports.filter((report) => report.type === type && report.from.startsWith(from));
const idsOf = (type: string, from = '') => reported(type, from).map(({ id }) => id);

function startApp(name: string, settings: object): App {
  const app = new App(script, name, { ttlMs, attempts, ...settings }, (report) => {
    reports.push(report as Report);
    // The test usually resumes the worker earlier. But a broken queue may pause all workers with one job.
    if (report.type === 'paused') void app.pause(10 * ttlMs);
  });
  return app;
}

const appFaults: Record<string, (app: App) => Promise<unknown>> = {
  kill: (app) => app.end('SIGKILL'),
  stop: (app) => app.end('SIGTERM'),
  pause: (app) => app.pause(ttlMs / 4),
  'pause for long': (app) => app.pause(1.5 * ttlMs),
};

const nodeFaults: typeof faults = {
  ...faults,
  'stop the leader': (node) => node.end('SIGTERM').then(() => () => node.start()),
  'kill a follower': (_, [follower]) => faults['kill the leader']!(follower!, []),
  'pause a follower': (_, [follower]) => faults['pause the leader']!(follower!, []),
  'pause all nodes': async (leader, others) => {
    for (const node of [leader, ...others]) node.signal('SIGSTOP');
    await pause(1.5 * ttlMs);
    for (const node of others) node.signal('SIGCONT');
    return () => leader.signal('SIGCONT');
  },
};

function progress() {
  const goals = ['returned', 'message'].map((type) => [type, reported(type).length + 50] as const);
  return until('jobs and messages go on', () =>
    goals.every(([type, goal]) => reported(type).length >= goal),
  );
}

async function checkJobs(db: Client) {
  const jobs = queue<{ id: string }>(db, 'jobs');
  const read = async (prefix: string) => {
    const values = new Map<string, string>();
    for await (const { key, value } of db.list(prefix)) values.set(key.slice(prefix.length), value);
    return values;
  };
  const failed = new Set<string>();
  for await (const job of jobs.failed()) {
    expect.soft(job.attempts, `the attempts of the failed job ${job.data.id}`).toBe(attempts);
    failed.add(job.data.id);
    await jobs.remove(job.id);
  }
  const done = await read('done/');
  const added = [...idsOf('acknowledged', 'producer'), ...(await read('added/')).keys()];
  const sold = [...(await read('sold/')).values()].map(Number).toSorted((a, b) => a - b);
  const hasEnded = (id: string) => done.has(id) || failed.has(id);
  expectNone({
    'lost jobs': [...added, ...harmfulJobs].filter((id) => !hasEnded(id)),
    'refused jobs that ran': idsOf('not-applied', 'producer').filter(hasEnded),
    'doubled writes': [...done].filter(([, count]) => count !== '1'),
    'numbers that were sold twice or skipped': sold.filter((number, i) => number !== i + 1),
    'writes of failed jobs': [...failed].filter((id) => done.has(id)),
    'early starts': reported('started').filter(({ isEarly }) => isEarly),
    'keys left over': [...(await read(root)).keys()].filter((key) => key !== 'bell'),
  });
  expect.soft(sold.length, 'the jobs whose conditions were true').toBeGreaterThan(0);
  expect.soft(failed.has('kills/0'), 'the job that kills its worker has failed').toBe(true);
}

/** Checks the messages of one start of a publisher. Only those of `publisher-brief` may be missing, and only after a `missed` event. */
function checkPublisher(start: string, subscriber: string) {
  const numberOf = (id: string) => Number(id.split('/')[1]);
  const isOwn = (id: string) => id.startsWith(`${start}/`);
  const acknowledged = idsOf('acknowledged').filter(isOwn).map(numberOf);
  const [disordered, lost]: [number[], number[]] = [[], []];
  let [last, mayLack] = [-1, false];
  const arrive = (number: number) => {
    if (number <= last) disordered.push(number);
    if (!mayLack) lost.push(...acknowledged.filter((each) => each > last && each < number));
    [last, mayLack] = [Math.max(last, number), false];
  };
  for (const { type, id } of reports.filter(({ from }) => from === subscriber)) {
    if (type === 'missed') mayLack = start.startsWith('publisher-brief');
    else if (isOwn(id)) arrive(numberOf(id));
  }
  arrive(Infinity);
  expectNone({
    [`messages of ${start} that ${subscriber} got late or twice`]: disordered,
    [`messages of ${start} that ${subscriber} has silently lost`]: lost,
  });
}

function checkMessages(subscribers: readonly App[]) {
  const starts = new Set(idsOf('acknowledged', 'publisher').map((id) => id.split('/')[0]!));
  const refused = new Set(idsOf('not-applied', 'publisher'));
  expectNone({ 'refused messages that arrived': idsOf('message').filter((id) => refused.has(id)) });
  for (const { name } of subscribers) {
    for (const start of starts) checkPublisher(start, name);
    const places = new Map(idsOf('message', name).map((id, place) => [id, place]));
    for (const other of subscribers) {
      const common = idsOf('message', other.name).filter((id) => places.has(id));
      const swapped = common.slice(1).filter((id, i) => places.get(id)! < places.get(common[i]!)!);
      expectNone({ [`messages that ${name} and ${other.name} got in different orders`]: swapped });
    }
  }
}

test(`no job or message is lost, doubled or out of order while processes and nodes are killed, stopped and paused (seed ${seed})`, async () => {
  console.log(`SEED=${seed}`);
  const env = { ...quickElections, QUORATE_CHAOS: 'on', RAFT_SNAPSHOT_ENTRIES: '500' };
  await using cluster = await Cluster.start(NodeProcess, 3, env);
  const urls = cluster.nodes.map(({ url }) => url);
  const db = connect(urls, { timeoutMs: 120_000 });
  onTestFinished(() => db.close());
  const [jobs, news] = [queue(db, 'jobs'), topic(db, 'news')];
  const after = await news.cursor();
  const start = (role: string, ...names: string[]) =>
    names.map((name) => {
      const keepMs = name === 'brief' ? 500 : 600_000;
      return startApp(`${role}-${name}`, { role, urls, after, keepMs });
    });
  const senders = [...start('producer', 'a'), ...start('publisher', 'a', 'brief')];
  const workers = start('worker', 'a', 'b', 'c');
  const subscribers = start('subscriber', 'a', 'b');

  const appSteps = [...senders, ...workers, ...subscribers].flatMap((app) =>
    Object.entries(appFaults).map(([name, disturb]): Step => [
      `${name}: ${app.name}`,
      () => until(`${app.name} is at work`, () => app.hasReported).then(() => disturb(app)),
    ]),
  );
  const jobSteps = harmfulJobs.map((id): Step => [
    `add the job ${id}`,
    async () => {
      await jobs.add({ id, kind: id.split('/')[0], dueAt: 0 });
      const isRepeated = (start: Report) => start.id === id && start.attempt > 1;
      await until(
        `${id} starts again, or is done`,
        async () => reported('started').some(isRepeated) || (await db.get(`done/${id}`)),
        // Workers wait up to 16 rounds for a dead worker. Outages do not count, and on a busy machine a round takes seconds.
        { withinMs: 300_000 },
      );
      for (const { program } of workers) program.signal('SIGCONT');
    },
  ]);
  const nodeSteps = Object.entries(nodeFaults).map(([name, begin]): Step => [
    name,
    async () => {
      const leader = await cluster.settled();
      const followers = cluster.nodes.filter((node) => node !== leader);
      const end = await begin(leader, followers);
      await progress();
      await end();
      await progress();
    },
  ]);
  await progress();
  await Promise.all([runShuffled([...appSteps, ...jobSteps]), runShuffled(nodeSteps)]);

  await Promise.all(senders.map((app) => app.stop('SIGTERM')));
  // After a restart, no node has the changes after the first cursor. So this subscriber misses the messages that have expired.
  await Promise.all(cluster.nodes.map((node) => node.stop().then(() => node.start())));
  subscribers.push(...start('subscriber', 'late'));
  await news.publish('end');
  await until('all subscribers are at the end', () =>
    subscribers.every(({ name }) => idsOf('message', name).includes('end')),
  );
  // This uses one read, because `counts` can miss a job that changes its state.
  await until('no job has a ticket', async () => {
    for await (const keys of db.mirror(root)) {
      return ![...keys.keys()].some((key) => /\/(waiting|delayed|stalled|running)\//.test(key));
    }
    return false;
  });
  await Promise.all([...workers, ...subscribers].map((app) => app.stop('SIGTERM')));

  checkMessages(subscribers);
  await checkJobs(db);
  const counts = {
    'ends of handlers': reported('returned').length,
    'messages of subscribers': reported('message').length,
    'repeated jobs': reported('returned').filter(({ attempt }) => attempt > 1).length,
    'paused workers that came back with a lost job': reported('refused').length,
    'false conditions': reported('condition-failed').length,
    'unknown outcomes': reported('unknown').length,
    'missed events': reported('missed').length,
  };
  console.log(counts);
  for (const [name, count] of Object.entries(counts)) expect.soft(count, name).toBeGreaterThan(0);
}, 600_000);
