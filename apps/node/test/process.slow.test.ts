import { spawnSync } from 'node:child_process';
import { copyFile, readFile, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import type { MetricsSample } from '@quorate/contract';
import { eventually, Program, samplesOf, temporaryFolder, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import type { ClusterNode } from '@quorate/test-kit/clusters/cluster-node';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expiringCertificate } from '@quorate/test-kit/expiring-certificate';
import { io } from 'socket.io-client';
import { describe, expect, it, onTestFinished } from 'vitest';

const chaos = { QUORATE_CHAOS: 'on' };
const heldStop = { NODE_OPTIONS: `--import=${new URL('held-stop.mjs', import.meta.url).href}` };

async function prepared(): Promise<NodeProcess> {
  const cluster = await Cluster.prepare(NodeProcess, 1, chaos);
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  return cluster.nodes[0]!;
}

async function started(env: NodeJS.ProcessEnv = {}): Promise<NodeProcess> {
  const node = await prepared();
  await node.start(env);
  return node;
}

const ask = (node: ClusterNode, action: string, init?: RequestInit) =>
  node.fetch(`/process/${action}`, { method: 'POST', ...init });
const timesLogged = (node: ClusterNode, text: string) => node.output.split(text).length - 1;
const logs = (node: ClusterNode, text: string, times = 1) =>
  until(`${node.id} logs '${text}'`, () => timesLogged(node, text) === times);

it('the commands in rest.md restart a leader with a handover and its data, and kill it without one', async () => {
  await using cluster = await Cluster.start(NodeProcess, 2, chaos);
  const [n1, n2] = cluster.nodes as [NodeProcess, NodeProcess];
  const [restart, kill] = samplesOf('docs/reference/rest.md', 'shell')
    .filter((sample) => sample.includes('/process/'))
    .map((sample) => async () => {
      const command = `${sample.trim().replace('localhost:8000', n1.url)} -w ' %{http_code}'`;
      const shell = new Program('sh', ['-c', command]);
      await shell.exit;
      expect(shell.stdout).toBe('{"accepted":true} 202');
    });
  await success(n1.fetch('/set?key=a&value=1'));

  await restart!();
  await logs(n1, 'listening:', 2);
  expect(n1.output).toMatch(/POST \/process\/restart.*stopping.*transfer.*stopped.*listening:/s);
  await cluster.makeLeader(n1);
  expect(await success(n1.fetch('/get?key=a'))).toBe(1);

  const { term } = await n1.status();
  await kill!();
  expect(await n1.exit).toEqual({ code: null, signal: 'SIGKILL' });
  expect(n1.output).toMatch(/POST \/process\/kill\?id=n1.*done/);
  expect((await n2.status()).term).toBe(term);
});

describe('a kill', () => {
  it('is audited and carried out although its client has left', async () => {
    const node = await started();
    const socket = connect(node.httpPort, '127.0.0.1');
    socket.write('POST /process/kill HTTP/1.1\r\nHost: localhost\r\n\r\n', () => socket.destroy());
    await logs(node, 'POST /process/kill');
    expect((await node.exit).signal).toBe('SIGKILL');
  });

  const namespace = ['--pid', '--mount-proc', '--kill-child'];
  it.runIf(spawnSync('unshare', [...namespace, 'true']).status === 0)(
    'ends process 1 of a container',
    async () => {
      const node = await prepared();
      node.launcher = ['unshare', ...namespace];
      await node.start();
      await ask(node, 'kill');
      expect((await node.exit).code).toBe(137);
    },
  );
});

describe('a restart', () => {
  function uptimesOf(node: ClusterNode): number[] {
    const uptimes: number[] = [];
    const socket = io(node.url, { forceNew: true, reconnection: false });
    onTestFinished(() => void socket.close());
    socket.emit('resume', { run: null, seq: 0 });
    socket.on('metrics', (sample: MetricsSample) => uptimes.push(sample.process.uptimeMs));
    return uptimes;
  }

  it('resets the uptime but not the process start time, and outlives the timeout of its stop', async () => {
    const node = await started({ RAFT_ELECTION_MS: '500-1000' });
    const startTime = async () =>
      /^process_start_time_seconds.*/m.exec(await (await node.fetch('/metrics')).text())![0];
    const before = await startTime();
    const askedAt = performance.now();
    await ask(node, 'restart');
    await logs(node, 'listening:', 2);
    const uptimes = uptimesOf(node);
    await until('the node has run for longer than a stop may take', () => uptimes.at(-1)! > 5000);
    expect(uptimes.at(-1)).toBeLessThan(performance.now() - askedAt);
    expect(await startTime()).toBe(before);
  });

  it('happens once for overlapping requests', async () => {
    const node = await started(heldStop);
    for (let i = 0; i < 3; i++) expect((await ask(node, 'restart')).status).toBe(202);
    node.signal('SIGUSR2');
    await logs(node, 'listening:', 2);
    expect((await node.end('SIGTERM')).code).toBe(0);
    expect(timesLogged(node, 'restart requested')).toBe(1);
  });

  it('is cancelled by a signal, which ends the process cleanly', async () => {
    const node = await started({ ...heldStop, QUORATE_QUOTA: '1000GiB' });
    await ask(node, 'restart');
    await logs(node, 'restart requested');
    node.signal('SIGTERM');
    await logs(node, 'SIGTERM: stopping');
    expect((await node.end('SIGUSR2')).code).toBe(0);
    // This warning is the first line of each start.
    expect(timesLogged(node, 'QUORATE_QUOTA is')).toBe(1);
  });

  it('exits with 1 if its stop times out', async () => {
    // The Raft node's own timeout for closing, 5 s, must not come first.
    const node = await started({ ...heldStop, RAFT_ELECTION_MS: '400-800' });
    await ask(node, 'restart');
    expect((await node.exit).code).toBe(1);
    expect(node.output).toContain('the clean stop took longer');
  });

  it('does not extend the timeout of SIGTERM', async () => {
    const node = await started({ ...heldStop, RAFT_ELECTION_MS: '10000-20000' });
    await ask(node, 'restart');
    await logs(node, 'restart requested');
    expect((await node.end('SIGTERM')).code).toBe(1);
    expect(node.output).toContain('took longer than 4000 ms');
  });

  it('outlasts the failed handover of a leader that is cut off', async () => {
    await using cluster = await Cluster.start(NodeProcess, 2, {
      ...chaos,
      RAFT_ELECTION_MS: '4500-6000',
    });
    const [n1] = cluster.nodes as [NodeProcess];
    const cut = {
      peer: 'n2',
      direction: 'both',
      effect: { type: 'cut' },
      owner: 'test',
      ttlMs: 60_000,
    };
    const headers = { 'content-type': 'application/json' };
    expect(
      (await n1.fetch('/faults', { method: 'POST', headers, body: JSON.stringify(cut) })).ok,
    ).toBe(true);
    await ask(n1, 'restart');
    await logs(n1, 'listening:', 2);
  });

  it('is rejected exactly while a file would fail the start, unlike a kill', async () => {
    const node = await prepared();
    const dir = temporaryFolder(onTestFinished);
    const { cert, key } = expiringCertificate(dir, 'n1', 99);
    const [tokens, token] = [`${dir}/tokens`, '3f9c'.repeat(12)];
    await writeFile(tokens, `operator ${token} admin\n`);
    const files = { QUORATE_TOKENS_FILE: tokens, RAFT_TLS_CERT_FILE: cert, RAFT_TLS_KEY_FILE: key };
    await node.start({ ...files, RAFT_TLS_CA_FILE: cert, RAFT_TLS_ALLOWED_PEERS: 'n1' });
    const operator = { headers: { authorization: `Bearer ${token}` } };
    for (const [variable, file] of Object.entries(files)) {
      const valid = await readFile(file);
      await writeFile(file, '');
      const { message } = await failure(ask(node, 'restart', operator), 409, 'conflict');
      expect(message).toContain(variable);
      expect(message).not.toContain(file);
      await writeFile(file, valid);
    }
    await ask(node, 'restart', operator);
    await logs(node, 'listening:', 2);
    await rm(tokens);
    await ask(node, 'kill', operator);
    expect((await node.exit).signal).toBe('SIGKILL');
  });

  it("is rejected if TLS files fail the start's self-test, unless the node already uses them", async () => {
    const node = await prepared();
    const dir = temporaryFolder(onTestFinished);
    const { cert, key } = expiringCertificate(dir, 'n2', 99);
    const issueFor = async (id: string) => {
      const next = expiringCertificate(dir, id, 99);
      await Promise.all([copyFile(next.cert, cert), copyFile(next.key, key)]);
    };
    await node.start({
      RAFT_TLS_CERT_FILE: cert,
      RAFT_TLS_KEY_FILE: key,
      RAFT_TLS_CA_FILE: cert,
      RAFT_TLS_ALLOWED_PEERS: 'n1',
    });
    await ask(node, 'restart');
    await logs(node, 'listening:', 2);

    await issueFor('n3');
    const { message } = await failure(ask(node, 'restart'), 409, 'conflict');
    expect(message).toMatch(/RAFT_TLS_CERT_FILE.*not for the node id n1/);

    await issueFor('n1');
    await ask(node, 'restart');
    await logs(node, 'listening:', 3);
  });

  it('exits with 1 if a file is lost during its stop', async () => {
    const node = await prepared();
    const [file, token] = [`${node.volumeDir}.tokens`, '3f9c'.repeat(12)];
    await writeFile(file, `operator ${token} admin\n`);
    await node.start({ ...heldStop, QUORATE_TOKENS_FILE: file });
    await ask(node, 'restart', { headers: { authorization: `Bearer ${token}` } });
    await rm(file);
    expect((await node.end('SIGUSR2')).code).toBe(1);
    expect(node.output).toMatch(/not started: .*QUORATE_TOKENS_FILE/);
  });
});

describe('both are rejected, with the reason,', () => {
  async function expectRejected(node: ClusterNode, control: string, reason: string) {
    await eventually(async () => expect((await node.status()).processControl).toBe(control));
    const [status, code] = control === 'chaos-off' ? [404, control] : [409, 'conflict'];
    for (const action of ['kill', 'restart']) {
      expect((await failure(ask(node, action), status, code)).message).toContain(reason);
    }
  }

  it('by default', async () => {
    const node = await started({ QUORATE_CHAOS: undefined });
    await expectRejected(node, 'chaos-off', 'QUORATE_CHAOS=on');
  });

  it('under a supervisor', async () => {
    await expectRejected(await started({ QUORATE_SUPERVISED: 'on' }), 'supervised', 'supervisor');
  });

  it('in an application', async () => {
    await using cluster = await Cluster.start(HostedNode, 1, chaos);
    await expectRejected(cluster.nodes[0]!, 'embedded', 'that application');
  });

  it('after the loss of the volume', async () => {
    const node = await started();
    await success(node.fetch('/bootstrap', { method: 'POST' }));
    await rm(node.volumeDir, { recursive: true, maxRetries: 5 });
    await expectRejected(node, 'volume-lost', 'the only copy');
  });

  it.each(['', '/log/00000001.log', '/snapshots'])(
    'immediately after the deletion of VOLUME%s',
    async (path) => {
      const node = await started();
      for (const step of ['/bootstrap', '/snapshot']) {
        await success(node.fetch(step, { method: 'POST' }));
      }
      await rm(node.volumeDir + path, { recursive: true, maxRetries: 5 });
      for (const action of ['restart', 'kill']) {
        expect((await failure(ask(node, action), 409, 'conflict')).message).toContain(
          'the only copy',
        );
      }
    },
  );

  it('if the query or a form names another node', async () => {
    const node = await started();
    const form = { body: new URLSearchParams({ id: 'n2' }) };
    for (const action of ['kill', 'restart']) {
      for (const response of [await ask(node, `${action}?id=n2`), await ask(node, action, form)]) {
        expect((await failure(response, 409, 'conflict')).message).toContain("is n1, not 'n2'");
      }
    }
    expect((await node.status()).processControl).toBe('offered');
  });
});
