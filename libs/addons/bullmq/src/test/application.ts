import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { connect } from '@quorate/client';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { App, expectNone } from '@quorate/test-kit/clusters/disturbed-apps';
import type { faults } from '@quorate/test-kit/clusters/leader-faults';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { Queue } from 'bullmq';
import { expect, onTestFinished } from 'vitest';
import { createBackend } from '../index.js';
import { type Report, Reports, type Result } from './reports.js';

/** On a busy machine, a worker needs several seconds to find a new leader. */
export const lockDuration = 10_000;
const script = fileURLToPath(new URL('faults-app.mjs', import.meta.url));
/** No event is trimmed, so a listener must get them all. */
const options = { connection: {}, streams: { events: { maxLen: 1_000_000 } } };
const openStates = ['waiting', 'prioritized', 'delayed', 'active', 'waiting-children'] as const;

/** Three nodes, a producer that keeps adding jobs and flows, two workers, and a listener for each of the two queues. */
export class Application {
  readonly reports = new Reports();
  readonly producer: App;
  /** The worker that tests may pause or kill. They never disturb the other worker. */
  readonly worker: App;
  readonly listeners: readonly App[];
  readonly #apps: App[] = [];
  readonly #urls: string[];
  readonly #queues;

  private constructor(readonly cluster: Cluster<NodeProcess>) {
    this.#urls = cluster.nodes.map(({ url }) => url);
    const db = connect(this.#urls, { timeoutMs: 120_000 });
    onTestFinished(() => db.close());
    this.#queues = ['jobs', 'parents'].map((name) => new Queue(name, options, createBackend(db)));
    this.producer = this.startApp('producer');
    this.worker = this.startApp('worker');
    this.startApp('worker', 'survivor');
    this.listeners = this.#queues.map(({ name }) =>
      this.startApp('listener', `listener of ${name}`, { queueName: name }),
    );
  }

  static async start(): Promise<Application> {
    const cluster = await Cluster.start(NodeProcess, 3, { ...quickElections, QUORATE_CHAOS: 'on' });
    onTestFinished(() => cluster[Symbol.asyncDispose]());
    const application = new Application(cluster);
    await application.progress();
    return application;
  }

  startApp(role: string, name = role, more = {}): App {
    const settings = { role, urls: this.#urls, options, lockDuration, ...more };
    const app = new App(script, name, settings, (line) => this.reports.add(line as Report));
    this.#apps.push(app);
    return app;
  }

  async progress(): Promise<void> {
    for (const type of ['acknowledged', 'started', 'event']) {
      const goal = this.reports.of(type).length + 5;
      await until(`more reports of the type '${type}'`, () => this.reports.of(type).length >= goal);
    }
  }

  /** Jobs must go on while the fault lasts. */
  async failOver(begin: (typeof faults)[string]): Promise<void> {
    const leader = await this.cluster.settled();
    const followers = this.cluster.nodes.filter((node) => node !== leader);
    const end = await begin(leader, followers);
    await this.progress();
    await end();
  }

  async killNodesFor(ms: number): Promise<void> {
    await Promise.all(this.cluster.nodes.map((node) => node.end('SIGKILL')));
    await pause(ms);
    await Promise.all(this.cluster.nodes.map((node) => node.start()));
    await this.progress();
  }

  async pauseNodesFor(ms: number, count: number): Promise<void> {
    const nodes = this.cluster.nodes.slice(0, count);
    for (const node of nodes) node.signal('SIGSTOP');
    await pause(ms);
    for (const node of nodes) node.signal('SIGCONT');
    await this.progress();
  }

  /** Lets all jobs end, stops the processes, and compares their reports with the stored jobs. */
  async finishAndCheck(): Promise<void> {
    await this.producer.stop('SIGTERM');
    // The checks below say what is missing.
    await expect.soft(this.#drain()).resolves.toBeUndefined();
    await Promise.all(this.#apps.map((app) => app.stop('SIGTERM')));
    const results: Result[] = [];
    for (const queue of this.#queues) {
      for (const state of [...openStates, 'failed', 'completed'] as const) {
        const jobs = await queue.getJobs(state);
        const what = `${state} jobs in the queue '${queue.name}'`;
        expect
          .soft(await queue.getJobCountByTypes(state), `the count of ${what}`)
          .toBe(jobs.length);
        if (state === 'completed') results.push(...jobs.map((job) => job.returnvalue as Result));
        else expectNone({ [what]: jobs.map((job) => [job.name, job.failedReason]) });
      }
      await queue.close();
    }
    console.log(this.reports.summary());
    expectNone(this.reports.faults(results));
  }

  /** A busy machine needs minutes for the backlog, so only a lack of progress times out. */
  async #drain(): Promise<void> {
    while (!(await this.#isDone())) {
      const goal = this.reports.of('event').length + 1000;
      await until(
        '1,000 more jobs or all jobs have ended, and their events have arrived',
        async () => this.reports.of('event').length >= goal || (await this.#isDone()),
      );
    }
  }

  async #isDone(): Promise<boolean> {
    // Read all counts in one call, because separate calls could miss a job that changes its state.
    let jobs = 0;
    for (const queue of this.#queues) {
      jobs += await queue.getJobCountByTypes(...openStates, 'completed');
    }
    return this.reports.of('event').length >= Math.max(jobs, this.reports.promisedJobs().length);
  }
}
