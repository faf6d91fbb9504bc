import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { type Client, connect } from '@quorate/client';
import { queue } from '@quorate/jobs/queue';
import { topic } from '@quorate/client/topic';
import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { Program, until } from '../../../tools/test-kit/index.mjs';
import { quickElections } from './cluster-node.js';
import { Cluster } from './cluster.js';
import { faults } from './leader-faults.js';
import { NodeProcess } from './node-process.js';

/** The seed decides the order of the faults. The timing differs in each run. */
const seed = Number(process.env.SEED ?? 1);
const script = fileURLToPath(new URL('jobs-and-messages-app.mjs', import.meta.url));
const root = 'queues/jobs/v1/';
const ttlMs = 3000;
const attempts = 4;
/** Jobs that kill or pause their worker. A fault can come before a pause, so there are several. */
const harmfulJobs = ['kills/0', 'pauses/0', 'pauses/1', 'pauses/2'];

/** A line of a process. The id of a job or message is `PROCESS.START/NUMBER`. */
interface Report {
  readonly from: string;
  readonly type: string;
  readonly id: string;
  readonly attempt: number;
  readonly isEarly?: boolean;
  readonly cursor?: string;
}

const reports: Report[] = [];
const reported = (type: string, from = '') =>
  reports.filter((report) => report.type === type && report.from.startsWith(from));
const idsOf = (type: string, from = '') => reported(type, from).map(({ id }) => id);

/** A process of the application. It starts again after each exit, with the last cursor that it has reported. */
class App {
  program!: Program;
  hasReported = false;
  #isWanted = true;
  readonly #runs: Promise<void>;

  constructor(
    readonly name: string,
    private readonly settings: object,
  ) {
    this.#runs = this.#keepRunning();
    onTestFinished(() => this.stop('SIGKILL'));
  }

  async stop(signal: NodeJS.Signals): Promise<void> {
    this.#isWanted = false;
    await this.end(signal);
    await this.#runs;
  }

  async end(signal: NodeJS.Signals): Promise<void> {
    const { program } = this;
    program.signal(signal);
    await until(`${this.name} ends at ${signal}`, () => !program.isRunning);
    await program.exit;
  }

  async pause(ms: number): Promise<void> {
    const { program } = this;
    program.signal('SIGSTOP');
    await pause(ms);
    program.signal('SIGCONT');
  }

  async #keepRunning(): Promise<void> {
    const settings = { ttlMs, attempts, ...this.settings };
    let starts = 0;
    while (this.#isWanted) {
      const argument = JSON.stringify({ ...settings, name: `${this.name}.${starts++}` });
      this.program = Program.node([script, argument], { name: this.name, keptCharacters: 500 });
      this.hasReported = false;
      createInterface(this.program.child.stdout!).on('line', (line) => {
        const report = { ...(JSON.parse(line) as Report), from: this.name };
        reports.push(report);
        this.hasReported = true;
        if (report.cursor) Object.assign(settings, { after: report.cursor });
        // The test usually resumes the worker earlier. But a broken queue may pause all workers with one job.
        if (report.type === 'paused') void this.pause(10 * ttlMs);
      });
      const { code } = await this.program.exit;
      expect.soft([code ?? 0, this.program.stderr], `the end of ${this.name}`).toEqual([0, '']);
    }
  }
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

type Step = readonly [name: string, run: () => Promise<unknown>];

/** Runs the steps in an order that follows from the seed. */
async function runShuffled(steps: Step[]) {
  const orders = fc.noBias(fc.shuffledSubarray(steps, { minLength: steps.length }));
  for (const [name, run] of fc.sample(orders, { seed, numRuns: 1 }).flat()) {
    console.log(name);
    await run();
  }
}

function expectNone(findings: Record<string, readonly unknown[]>) {
  for (const [what, found] of Object.entries(findings)) {
    expect.soft(found.slice(0, 5), `${found.length} ${what}`).toEqual([]);
  }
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
  const hasEnded = (id: string) => done.has(id) || failed.has(id);
  expectNone({
    'lost jobs': [...added, ...harmfulJobs].filter((id) => !hasEnded(id)),
    'refused jobs that ran': idsOf('not-applied', 'producer').filter(hasEnded),
    'doubled writes': [...done].filter(([, count]) => count !== '1'),
    'writes of failed jobs': [...failed].filter((id) => done.has(id)),
    'early starts': reported('started').filter(({ isEarly }) => isEarly),
    'keys left over': [...(await read(root)).keys()].filter((key) => key !== 'bell'),
  });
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
      return new App(`${role}-${name}`, { role, urls, after, keepMs });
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
  // One read, because a job that moves may escape `counts`.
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
    'unknown outcomes': reported('unknown').length,
    'missed events': reported('missed').length,
  };
  console.log(counts);
  for (const [name, count] of Object.entries(counts)) expect.soft(count, name).toBeGreaterThan(0);
}, 600_000);
