// Runs the commands of docs/operations/deploy.md on a real engine: `npm run test:long -- docker`. The tests of each group build on each other.
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, type Program } from '@quorate/test-kit';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { Checkout } from './checkout.js';
import { Engine } from './engine.js';

const cleanups: (() => Promise<unknown>)[] = [];
let engine: Engine;
let checkout: Checkout;
let image: string;

beforeAll(async () => {
  engine = await Engine.open((end) => cleanups.unshift(end));
  checkout = await Checkout.copyTo(join(engine.dir, 'checkout'));
  console.log(
    `If this run is interrupted, remove what Docker lists under the name ${checkout.name}.`,
  );
  const build = checkout.documented('docker build');
  [image = ''] = /(?<=--tag )\S+/.exec(build)!;
  await engine.run(build, checkout.root);
  cleanups.unshift(() => engine.run(`docker rmi ${image}`));
  // The host gets its `quorate` from the image.
  await engine.run(`docker run --rm --entrypoint tar ${image} -c -C / quorate | tar -x`);
  symlinkSync('../quorate/built/cli/bin/quorate.js', join(engine.dir, 'bin/quorate'));
}, 1_800_000);

afterAll(async () => {
  const errors: unknown[] = [];
  for (const cleanup of cleanups) await cleanup().catch((error: unknown) => errors.push(error));
  expect(errors).toEqual([]);
});

/** Runs a script in `deploy`. It may use the documented names and ports. */
const sh = async (script: string) =>
  (await engine.run(checkout.own(script), checkout.deploy)).trim();
const prints = (script: string, expected: string) =>
  eventually(async () => expect(await sh(script)).toBe(expected));
const inspect = (container: string, field: string) =>
  `docker inspect --format '{{${field}}}' ${container}`;
const hasHealth = (container: string, status: string) =>
  prints(inspect(container, '.State.Health.Status'), status);
const statusOf = (request: string) => `curl -s -o /dev/null -w '%{http_code}' ${request}`;

/** Resolves with the result of a health check that starts after this call. */
async function nextCheck(container: string) {
  const latest = async () =>
    (
      JSON.parse(await sh(inspect(container, 'json .State.Health.Log'))) as {
        Start: string;
        End: string;
      }[]
    ).at(-1);
  let check = await latest();
  // The first result may be that of a check that was already running.
  for (let n = 0; n < 2; n++) {
    const before = check;
    check = await eventually(async () => {
      const now = await latest();
      expect(now).not.toEqual(before);
      return now;
    });
  }
  return check;
}

describe('the image', () => {
  it('has the licences of what each of its parts bundles', () => {
    for (const [part, notice] of Object.entries({
      'cli/dist': /## commander [^#]*Copyright/,
      '.': /## zod [^#]*Copyright/,
      'dashboard/dist': /## svelte [^#]*Copyright/,
      'node/dist': /## swagger-ui-dist [^#]*Apache License/,
      'playground/dist': /## svelte [^#]*Copyright/,
      'supervisor/dist': /## @fastify\/error [^#]*Copyright/,
    })) {
      expect(readFileSync(`${engine.dir}/quorate/built/${part}/NOTICES.md`, 'utf8')).toMatch(
        notice,
      );
    }
  });

  it("is built without backups, but with the tests' snapshots", async () => {
    const backups = ['a.snapshot', 'a.snapshot.gz', '.quorate-1.partial'];
    mkdirSync(join(checkout.deploy, 'backups'));
    for (const name of backups) writeFileSync(join(checkout.deploy, 'backups', name), '');
    writeFileSync(join(engine.dir, 'Dockerfile'), 'FROM scratch\nCOPY . /\n');
    await engine.run(`cp checkout/deploy/Dockerfile.dockerignore .
      docker build --file Dockerfile --output context checkout
      rm -r checkout/deploy/backups`);
    expect(readdirSync(join(engine.dir, 'context/deploy/backups'))).toEqual([]);
    expect(readdirSync(join(engine.dir, 'context/apps/cli/test/exports'))).toContain(
      'released.snapshot',
    );
  });

  it('without settings starts nothing, and shows the documented command', async () => {
    const bare = engine.start(`docker run --rm ${image}`);
    expect((await bare.exit).code).toBe(1);
    expect(checkout.own(bare.stderr).replaceAll(/^ {2}/gm, '')).toContain(
      checkout.documented('start --container'),
    );
  });

  it('becomes healthy as one node on another HTTP_SERVER_PORT, also below an init process', async () => {
    const node = `${checkout.name}-single`;
    onTestFinished(async () => {
      await sh(`docker rm --force --volumes ${node}`);
    });
    const settings =
      'HTTP_SERVER_PORT=7000 QUORATE_INSECURE=on RAFT_BOOTSTRAP=on HTTP_ADVERTISE_HOST=localhost RAFT_ADVERTISE_HOST=localhost';
    await sh(
      `docker run --detach --init --name ${node} ${settings.replaceAll(/\S+/g, '--env $&')} ${image}`,
    );
    await hasHealth(node, 'healthy');
    expect(await nextCheck(node)).toMatchObject({ ExitCode: 0, Output: '' });
  });
});

describe('the one `docker run`', () => {
  const demo = 'quorate-demo';
  const key = (node: string) => `localhost:8080/nodes/${node}/kv/kept`;
  let container: Program;

  async function start(): Promise<void> {
    container = engine.start(checkout.documented('start --container'));
    await container.printed('The cluster has a leader');
  }

  beforeAll(() => () => sh(`docker rm --force ${demo}; docker volume rm --force ${demo}`));

  it('starts three nodes, for which the documented commands work', async () => {
    await start();
    expect(container.stderr).toContain('without authentication');
    expect(await sh(checkout.documented('docker exec'))).toMatch(/hello[^]*n1[^]*n2[^]*n3/);
    await sh('curl -sf localhost:8080/ localhost:8080/playground/');
  });

  it("runs without root, and publishes only the dashboard's port, on loopback", async () => {
    expect(await sh(`docker exec ${demo} id -u`)).toBe('1000');
    expect(await sh(`docker port ${demo}`)).toBe(checkout.own('8080/tcp -> 127.0.0.1:8080'));
    const listening = await sh(`docker exec ${demo} netstat -ltn | awk '/LISTEN/ { print $4 }'`);
    expect(listening.split('\n').filter((address) => !address.startsWith('127.'))).toEqual([
      '0.0.0.0:8080',
    ]);
  });

  it('accepts its own page on a published port that differs, and rejects other origins and hosts', async () => {
    const write = (header: string) => sh(statusOf(`-X PUT -d safe -H '${header}' ${key('n1')}`));
    expect(await write('Origin: http://localhost:8080')).toMatch(/^20/);
    expect(await write('Origin: http://other.example')).toBe('403');
    expect(await write('Host: other.example')).toBe('403');
  });

  it('stays healthy without n1, and is unhealthy only while it has no quorum', async () => {
    await hasHealth(demo, 'healthy');
    await sh('curl -sf -X POST localhost:8080/api/nodes/n1/kill');
    await prints(`curl -s ${key('n2')}`, 'safe');
    expect(await nextCheck(demo)).toMatchObject({ ExitCode: 0, Output: '' });
    await sh('curl -sf -X POST localhost:8080/api/nodes/n2/kill');
    await hasHealth(demo, 'unhealthy');
    await sh('curl -sf -X POST localhost:8080/api/nodes/n1/start');
    await hasHealth(demo, 'healthy');
  });

  it.each([
    ['docker stop', 0],
    ['docker kill --signal INT', 0],
    ['docker kill', 137],
  ])('ends on `%s` with code %i, and has its data at the next run', async (command, code) => {
    await sh(`${command} ${demo}`);
    expect((await container.exit).code).toBe(code);
    await prints(`docker ps --all --quiet --filter name=${demo}`, '');
    await start();
    await prints(`curl -s ${key('n3')}`, 'safe');
  });

  it('leaves nothing after the documented cleanup', async () => {
    await sh(`docker stop ${demo}`);
    await container.exit;
    await eventually(() => sh(checkout.documented('volume rm')));
    expect(await sh(`docker volume ls --quiet --filter name=${demo}`)).toBe('');
  });
});

describe('Compose', () => {
  const nodes = ['n1', 'n2', 'n3'];
  const of = (service: string) => `$(docker compose ps --all --quiet ${service})`;
  const pageKey = 'localhost:8080/nodes/n2/kv/greeting';
  /** curl with the secret of the dashboard's latest login link. */
  const loggedIn = () =>
    `link=$({ ${checkout.documented('logs dashboard').trim()}; } | grep -o '/login#secret=[0-9a-f]*' | tail -n 1)
    curl -s -H "Quorate-Login: \${link#*=}"`;
  /** The lines of the manual that give a shell the client settings. */
  const client = () =>
    checkout
      .documented('up --build')
      .match(/^(\.|export) .*/gm)!
      .join('\n');
  const operate = (script: string) => sh(`${client()}\n${script}`);

  beforeAll(async () => {
    await sh(checkout.documented('n1=n1,'));
    cleanups.unshift(() => sh('docker compose down --volumes --rmi local'));
  });

  it('forms a healthy cluster, in which each node has the memory that a pod has', async () => {
    expect(await sh(checkout.documented('up --build'))).toContain('leader');
    await operate('quorate set greeting hello');
    await eventually(async () => {
      expect((await operate('quorate status --json')).match(/"tokens":"same"/g)).toHaveLength(6);
    });
    expect(await sh('docker compose exec n1 ls /data')).toContain('snapshots');
    expect(await sh('cat kubernetes.yaml')).toContain('limits: { memory: 2Gi }');
    for (const node of nodes) {
      expect(await sh(inspect(of(node), '.HostConfig.Memory'))).toBe(String(2 ** 31));
    }
  });

  it('has no anonymous volume, which `docker compose down` could leave behind', async () => {
    const mounts = await sh(inspect('$(docker compose ps --quiet)', 'json .Mounts'));
    expect(mounts).toContain(`"Name":"${checkout.name}_n1"`);
    expect(mounts).not.toMatch(/"Name":"[\da-f]{64}"/);
  });

  it('checks the health over HTTPS without a warning', async () => {
    expect(await nextCheck(of('n1'))).toMatchObject({ ExitCode: 0, Output: '' });
  });

  it('has a dashboard that can only read, and only after its login link', async () => {
    await prints(statusOf(pageKey), '401');
    await prints(`${loggedIn()} ${pageKey}`, 'hello');
    expect(await sh(`${loggedIn()} -X DELETE ${pageKey}`)).toContain('needs-writer');
  });

  it('starts its dashboard, and shows the status, while n1 is down', async () => {
    onTestFinished(async () => {
      await sh('docker compose up --wait n1');
    });
    await sh('docker compose stop n1');
    expect(await sh(inspect(of('n1'), '.State.ExitCode'))).toBe('0');
    await sh('docker compose rm --stop --force dashboard; docker compose up --detach dashboard');
    await prints(`${loggedIn()} ${pageKey}`, 'hello');
    expect(await sh(inspect(of('n1'), '.State.Status'))).toBe('exited');
    expect(await sh(inspect(of('dashboard'), '.RestartCount'))).toBe('0');
    await eventually(async () =>
      expect(await sh(checkout.documented('compose ps'))).toContain('leader'),
    );
  });

  it('has an unhealthy node while there is no quorum, and the rolling restart then recreates no node', async () => {
    onTestFinished(async () => {
      await sh('docker compose unpause n2 n3');
      for (const node of nodes) await hasHealth(of(node), 'healthy');
    });
    await sh('docker compose pause n2 n3');
    await hasHealth(of('n1'), 'unhealthy');
    const before = await sh('docker compose ps --quiet');
    await expect(sh(checkout.documented('--force-recreate'))).rejects.toThrow();
    expect(await sh('docker compose ps --quiet')).toBe(before);
  });

  it('applies a change in a rolling restart, during which every write succeeds', async () => {
    const file = join(checkout.deploy, 'compose.yaml');
    writeFileSync(
      file,
      readFileSync(file, 'utf8').replace('stop_grace_period: 10s', 'stop_grace_period: 11s'),
    );
    const writer = engine.start(
      `${client()}\nwhile true; do quorate set rolling 1; sleep 0.5; done`,
      checkout.deploy,
    );
    onTestFinished(async () => {
      await writer.stop();
    });
    await sh(checkout.documented('--force-recreate'));
    expect(writer.isRunning, writer.output).toBe(true);
    for (const service of [...nodes, 'tokens', 'dashboard']) {
      expect(await sh(inspect(of(service), '.Config.StopTimeout'))).toBe('11');
    }
    const times = async (field: string) =>
      (await sh(inspect(nodes.map(of).join(' '), field))).split('\n').map(Date.parse);
    const [created, started] = [await times('.Created'), await times('.State.StartedAt')];
    // Each node has started before the next one was replaced, and has not restarted since.
    const order = nodes.flatMap((_, n) => [created[n]!, started[n]!]);
    expect(order).toEqual(order.toSorted((a, b) => a - b));
  });

  it('restarts a node within its container and kills it on request, but only with fault injection', async () => {
    const ask = (action: string) =>
      sh(
        statusOf(
          `-X POST --cacert quorate-cluster/ca.pem -H "Authorization: Bearer $(cat quorate-cluster/operator.token)" 'https://localhost:8001/process/${action}?id=n2'`,
        ),
      );
    expect(await ask('kill')).toBe('404');
    await sh(`echo QUORATE_CHAOS=on >> quorate-cluster/n2/node.env
      docker compose up --wait --no-deps --force-recreate n2`);
    for (const [crashes, action] of ['restart', 'kill'].entries()) {
      expect(await ask(action)).toBe('202');
      await prints('docker compose logs n2 | grep -c listening:', String(2 + crashes));
      await prints(`${loggedIn()} ${pageKey}`, 'hello');
      expect(await sh(inspect(of('n2'), '.RestartCount'))).toBe(String(crashes));
    }
  });

  it('restores a backup', async () => {
    await operate(checkout.documented('quorate snapshot'));
    await operate('quorate set greeting later');
    await operate(checkout.documented('down --volumes'));
    for (const node of nodes) {
      await prints(`${loggedIn()} localhost:8080/nodes/${node}/kv/greeting`, 'hello');
    }
  });

  it('follows each change of the tokens', async () => {
    const responds = (token: string, status: string) =>
      prints(
        statusOf(
          `--cacert quorate-cluster/ca.pem -H "Authorization: Bearer $(cat ${token})" https://localhost:8001/access`,
        ),
        status,
      );
    await sh('cp quorate-cluster/reader.token old.token');
    await sh('quorate init --replace-tokens monitoring; quorate init --withdraw-tokens');
    await responds('old.token', '401');
    await prints(`${loggedIn()} ${pageKey}`, 'hello');
    await responds('quorate-cluster/writer.token', '200');
    await sh(`grep -v ' app$' quorate-cluster/tokens > edited; mv edited quorate-cluster/tokens`);
    await responds('quorate-cluster/writer.token', '401');
    await sh('rm quorate-cluster/tokens');
    await eventually(async () =>
      expect(await sh('docker compose logs n1')).toContain('cannot be read: ENOENT'),
    );
  });
});
