import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, until } from '@quorate/test-kit';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { run } from '../installation.js';
import { exampleInstaller } from './install-example.js';
import { addWithKeys, Replica } from './replica.js';

const install = exampleInstaller();
const projects = { Express: '', Fastify: '' };

beforeAll(() => {
  projects.Express = install(11, 6);
  projects.Fastify = onFastify(projects.Express);
});

it.each(['Express', 'Fastify'] as const)(
  'on %s, logins and stock stay exact through a lost leader, a blocked event loop, five replicas, three again, and a restore',
  async (platform) => {
    const shop = new Shop(projects[platform], await freePorts(15));
    const { replicas } = shop;
    for (const n of [1, 2, 3]) shop.start(n, 3);
    await shop.ready();
    const load = new AbortController();
    onTestFinished(() => load.abort());
    const keyed = addWithKeys(replicas, load.signal);
    await shop.logIn('ann');
    await shop.logIn('leaver');

    const killed = shop.leader;
    await killed.end('SIGKILL');
    await until('another leader', () => shop.leader !== killed);
    await shop.logIn('ben');
    killed.start();
    await shop.ready();

    const blocked = shop.leader;
    blocked.signal('SIGURG');
    await until('another leader', () => shop.leader !== blocked);
    await shop.logOut('leaver', blocked);
    await shop.ready();

    for (const n of [4, 5]) shop.start(n, 5);
    await shop.restartFirstThree(5);
    await shop.followAdvice('add');
    await shop.ready();
    await shop.logIn('cem');
    await shop.expectLogins();

    await shop.restartFirstThree(3);
    await shop.followAdvice('remove');
    await Promise.all(replicas.splice(3).map((replica) => replica.end('SIGTERM')));
    await shop.ready();
    expect(shop.quorate(['status']).stderr).toBe('');

    load.abort();
    const stock = await keyed;
    const refills = replicas.map((replica) => replica.request('new/refill', { method: 'POST' }));
    expect(await Promise.all(refills)).toEqual([10, 10, 10]);
    expect(await (await fetch(`${shop.urls[0]}/metrics`)).text()).toContain('quorate_');
    shop.quorate(['snapshot', 'backup.snapshot']);
    expect(shop.quorate(['verify', 'backup.snapshot']).stdout).toContain('stock');
    await replicas[0]!.request('keyed', { method: 'POST' });

    await Promise.all(replicas.map((replica) => replica.end('SIGTERM')));
    rmSync(join(projects[platform], 'data'), { recursive: true });
    shop.quorate(['restore', 'backup.snapshot'], {
      RAFT_NODE_ID: 'n1',
      RAFT_VOLUME_DIR: 'data/n1',
    });
    for (const replica of replicas) replica.start();
    await shop.ready();
    await shop.expectLogins();
    for (const replica of replicas) {
      expect([await replica.request('keyed'), await replica.request('new')]).toEqual([stock, 10]);
    }

    // Eleven or more of these fall into one window, whenever it ends.
    const statuses = [];
    for (let n = 0; n < 21; n++) {
      statuses.push((await replicas[n % 3]!.fetch('/login/eve', { method: 'POST' })).status);
    }
    expect(new Set(statuses)).toEqual(new Set([201, 429]));
  },
);

/** The replicas of the example, and the users that have logged in. */
class Shop {
  readonly replicas: Replica[] = [];
  readonly #cookies = new Map<string, string>();
  readonly #loggedOut = new Set<string>();

  constructor(
    private readonly project: string,
    private readonly port: number,
  ) {}

  get leader(): Replica {
    return this.replicas.reduce((a, b) => (b.ledIn > a.ledIn ? b : a));
  }

  get urls(): string[] {
    return this.replicas.map((_, at) => `http://127.0.0.1:${this.port + 5 + at}`);
  }

  /** Starts the replica nN with a list of so many members. */
  start(n: number, listed: number): void {
    const members = [1, 2, 3, 4, 5].map((one) => `n${one}=127.0.0.1:${this.port + 9 + one}`);
    const replica = new Replica(this.project, {
      PORT: `${this.port + n - 1}`,
      HTTP_SERVER_PORT: `${this.port + 4 + n}`,
      RAFT_NODE_ID: `n${n}`,
      RAFT_INITIAL_MEMBERS: members.slice(0, listed).join(),
      RAFT_VOLUME_DIR: `data/n${n}`,
    });
    onTestFinished(() => replica.end('SIGKILL'));
    this.replicas[n - 1] = replica;
  }

  async ready(urls = this.urls): Promise<void> {
    for (const url of urls) {
      await until('the node is ready', async () => (await fetch(`${url}/health/ready`)).ok);
      await until(
        'the replica answers',
        async () => (await this.replicas[this.urls.indexOf(url)]!.request('x')) !== null,
      );
    }
  }

  async restartFirstThree(listed: number): Promise<void> {
    for (const n of [1, 2, 3]) {
      await this.replicas[n - 1]!.end('SIGTERM');
      this.start(n, listed);
      await this.ready(this.urls.slice(0, 3));
    }
  }

  /** Runs the commands that the log and `status` print. */
  async followAdvice(verb: string): Promise<void> {
    const commands = this.quorate(['status']).stderr.match(/(?<=run: quorate ).*/g) ?? [];
    expect(commands).toEqual([4, 5].map((n): unknown => expect.stringContaining(`${verb} n${n}`)));
    for (const command of commands) {
      await until('it prints the command', () =>
        this.replicas[0]!.process.output.includes(command),
      );
    }
    for (const command of commands) this.quorate(command.split(' '));
  }

  quorate(args: readonly string[], variables: Record<string, string> = {}) {
    const env = { PATH: process.env.PATH, QUORATE_URL: this.urls.join(), ...variables };
    const options = { cwd: this.project, env, encoding: 'utf8' } as const;
    const result = spawnSync('node_modules/.bin/quorate', args, options);
    expect(result.status, result.stderr).toBe(0);
    return result;
  }

  async logIn(user: string): Promise<void> {
    const answer = await this.leader.fetch(`/login/${user}`, { method: 'POST' });
    const cookie = answer.headers.get('set-cookie')!.split(';')[0]!;
    this.#cookies.set(user, cookie);
    const booking = await this.leader.fetch(`/bookings/${user}`, {
      method: 'POST',
      headers: { cookie },
    });
    expect([answer.status, booking.status]).toEqual([201, 201]);
  }

  async logOut(user: string, replica: Replica): Promise<void> {
    const headers = { cookie: this.#cookies.get(user)! };
    // A server that was blocked may close its idle connections just when it continues.
    const send = () => replica.fetch('/login', { method: 'DELETE', headers });
    expect((await send().catch(send)).status).toBe(200);
    this.#loggedOut.add(user);
  }

  async expectLogins(): Promise<void> {
    for (const replica of this.replicas) {
      for (const [user, cookie] of this.#cookies) {
        const answer = await replica.fetch('/login', { headers: { cookie } });
        const seen = answer.ok ? await answer.text() : answer.status;
        expect(seen).toBe(this.#loggedOut.has(user) ? 401 : user);
      }
      const bookings = Object.fromEntries([...this.#cookies.keys()].map((user) => [user, user]));
      expect(await (await replica.fetch('/bookings')).json()).toEqual(bookings);
    }
  }
}

/** A copy of the installed example, changed as its README says. */
function onFastify(installed: string): string {
  const project = `${installed}-fastify`;
  cpSync(installed, project, { recursive: true, verbatimSymlinks: true });
  const flags = ['--loglevel=error', '--no-audit'];
  run('npm', ['install', ...flags, '@nestjs/platform-fastify@11'], project);
  run('npm', ['remove', ...flags, '@nestjs/platform-express'], project);
  const main = join(project, 'src/main.ts');
  const text = readFileSync(main, 'utf8').replace(
    '(AppModule)',
    '(AppModule, new FastifyAdapter())',
  );
  writeFileSync(main, `import { FastifyAdapter } from '@nestjs/platform-fastify';\n${text}`);
  run('npm', ['run', 'build'], project);
  return project;
}
