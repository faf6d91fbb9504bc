import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { connect } from '@quorate/client';
import { eventually, freePorts, Program, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { io as connectSocket, type Socket } from 'socket.io-client';
import { expect, it, onTestFinished } from 'vitest';
import { startReplica } from './test/servers.js';

const script = fileURLToPath(new URL('test/app.mjs', import.meta.url));
const sockets = 10_000;
const namespaces = 100;
const outageMs = 30_000;

async function startApp(urls: string) {
  const port = await freePorts(1);
  const args = [script, urls, `${port}`, `${namespaces}`];
  const program = Program.node(args, { stdio: ['ignore', 'pipe', 'pipe', 'ipc'] });
  onTestFinished(() => program.signal('SIGKILL'));
  await program.printed('listening');
  const call = async (name: 'start' | 'stop' | 'count'): Promise<unknown> => {
    program.child.send(name);
    const ended = program.exit.then(() => Promise.reject(program.failure('has ended')));
    return (await Promise.race([once(program.child, 'message'), ended]))[0];
  };
  return { port, program, call };
}

/** Checks that the numbers of each server have no gap and no repetition, except where it was told to load its data again. */
class Visitor {
  readonly socket: Socket;
  readonly faults: string[] = [];
  loads = 0;
  recoveries = 0;
  readonly #last = new Map<number, number>();

  constructor(
    port: number,
    private readonly nsp: number,
    private readonly step: 1 | 5,
  ) {
    this.socket = connectSocket(`http://127.0.0.1:${port}/${nsp}`, {
      forceNew: true,
      transports: ['websocket'],
      auth: { isMember: step === 1 },
      extraHeaders: { cookie: randomBytes(400).toString('hex') },
    });
    this.socket.on('connect', () => {
      if (this.socket.recovered) this.recoveries++;
      else if (++this.loads > 1) this.#last.clear();
    });
    this.socket.on('news', (server: number, number: number) => {
      const last = this.#lastOf(server) ?? number - step;
      if (number !== last + step) this.faults.push(`${server} sent ${number} after ${last}`);
      this.#last.set(server, number);
    });
  }

  hasAll(server: number, counts: readonly number[]): boolean {
    const count = counts[this.nsp]!;
    return count - (this.#lastOf(server) ?? count) < this.step;
  }

  /** Chooses the server for the next connection, as a load balancer does. */
  routeTo(port: number): void {
    Object.assign(this.socket.io, { uri: `http://127.0.0.1:${port}` });
    Object.assign(this.socket.io.opts, { port: `${port}` });
  }

  #lastOf(server: number): number | undefined {
    return this.#last.get(server) ?? (this.loads === 1 ? 0 : undefined);
  }
}

async function crowdOf(make: (i: number) => Visitor): Promise<Visitor[]> {
  const crowd: Visitor[] = [];
  onTestFinished(() => crowd.forEach(({ socket }) => socket.disconnect()));
  while (crowd.length < sockets) {
    crowd.push(...Array.from({ length: 250 }, (_, i) => make(crowd.length + i)));
    await until('all are connected', () => crowd.every(({ socket }) => socket.connected));
  }
  return crowd;
}

it(
  '10,000 sockets get each event once and in order through a killed leader, an outage and a rolling deploy',
  { timeout: 900_000 },
  async () => {
    await using cluster = await Cluster.start(NodeProcess, 3);
    const urls = cluster.nodes.map(({ url }) => url).join();
    const apps = [await startApp(urls), await startApp(urls), await startApp(urls)];
    const crowd = await crowdOf(
      (i) => new Visitor(apps[i % 3]!.port, i % namespaces, i % 7 === 0 ? 1 : 5),
    );
    const untilAllAreFound = () =>
      eventually(async () => expect(await apps[0]!.call('count')).toBe(sockets));
    for (const app of apps) await app.call('start');
    await untilAllAreFound();

    const leader = await cluster.settled();
    await leader.stop();
    await untilAllAreFound();
    await leader.start();

    await Promise.all(cluster.nodes.map((node) => node.stop()));
    const [dropped, others] = [crowd.slice(0, 100), crowd.slice(100)];
    for (const { socket } of dropped) socket.io.engine.close();
    await sleep(outageMs);
    await Promise.all(cluster.nodes.map((node) => node.start()));
    await untilAllAreFound();
    expect(dropped.filter(({ loads }) => loads !== 2).length).toBe(0);
    expect(others.filter(({ loads, recoveries }) => loads + recoveries > 1).length).toBe(0);

    const sent = new Map<number, number[]>();
    for (const [at, old] of apps.entries()) {
      const next = (apps[at] = await startApp(urls));
      await next.call('start');
      for (const [i, visitor] of crowd.entries()) if (i % 3 === at) visitor.routeTo(next.port);
      sent.set(old.port, (await old.call('stop')) as number[]);
      old.program.child.disconnect();
      await until('the old server ends by itself', () => old.program.child.exitCode === 0);
      await until('all have returned', () => crowd.every(({ socket }) => socket.connected));
    }
    await untilAllAreFound();

    for (const app of apps) sent.set(app.port, (await app.call('stop')) as number[]);
    for (const [server, counts] of sent) {
      await until(`all have the last event of ${server}`, () =>
        crowd.every((one) => one.hasAll(server, counts)),
      );
    }
    expect(crowd.flatMap(({ faults }) => faults).slice(0, 10)).toEqual([]);
    expect(others.filter(({ loads, recoveries }) => loads > 1 || recoveries === 0).length).toBe(0);
  },
);

it('fetchSockets returns 10,000 sockets of one other server within its default time', async () => {
  await using cluster = await Cluster.start(NodeProcess, 1);
  const { url } = cluster.nodes[0]!;
  const { port } = await startApp(url);
  await crowdOf(() => new Visitor(port, 0, 5));
  await using db = connect(url);
  const { io } = await startReplica(db);
  expect((await io.of('/0').fetchSockets()).length).toBe(sockets);
  await io.close();
});
