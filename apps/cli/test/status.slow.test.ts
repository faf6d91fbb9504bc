import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { connect, QuorateError } from '@quorate/client';
import { eventually, temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { expiringCertificate } from '@quorate/test-kit/expiring-certificate';
import { expect, it, onTestFinished, vi } from 'vitest';
import { status, tokenAdvice, versionAdvice } from '../src/commands/cluster.js';
import { containing, listening } from './fixtures.js';
import { quorateAt } from './quorate.js';

const silentContext = () => ({
  print: vi.fn(),
  printError: vi.fn(),
  progress: vi.fn(),
  input: vi.fn(),
  nodeAt: vi.fn(),
  isTerminal: false,
});

it('`status` fails at a node that waits, and names the missing founder or the way to add it', async () => {
  await using cluster = await Cluster.prepare(HostedNode, 3);
  const [n1, n2, n3] = cluster.nodes as [HostedNode, HostedNode, HostedNode];
  const founders = [n1, n2].map(({ id, raftPort }) => `${id}=127.0.0.1:${raftPort}`).join();
  await Promise.all([n1.start({ RAFT_INITIAL_MEMBERS: founders }), n3.start()]);
  await eventually(async () => {
    const outcome = await quorateAt(n1.url, ['status']);
    expect(outcome).toMatchObject({ code: 1, output: '', errors: containing('n2') });
  });
  const advice = { code: 1, errors: containing('quorate members add n3') };
  expect(await quorateAt(n3.url, ['status'])).toMatchObject(advice);
});

it('`status` warns of a member that is older than the previous release', async () => {
  await using cluster = await Cluster.start(HostedNode, 1);
  const client = connect(cluster.nodes[0]!.url);
  onTestFinished(() => client.close());
  const reports = (await client.memberStatuses()).map((one) =>
    'status' in one ? { ...one, status: { ...one.status, version: '0.9.0' } } : one,
  );
  vi.spyOn(client, 'memberStatuses').mockResolvedValue(reports);
  const context = silentContext();
  await status({ ...context, client, json: false, statusesAtUrls: () => Promise.resolve([]) });
  expect(context.printError.mock.calls).toEqual([[containing('n1 runs 0.9.0, which is older')]]);
});

it.each([
  ['0.17.0', '0.15.9', 1],
  ['0.17.0', undefined, 1],
  ['0.17.3', '0.16.0', 0],
  ['0.17.0', '0.18.0', 0],
  ['0.18.0', '0.16.0', 1],
  ['1.0.0', '0.30.0', 0],
  ['1.1.0', '0.30.0', 1],
])('version %s gives a member with version %s %i warnings', (own, version, warnings) => {
  expect(versionAdvice([{ id: 'n1', version }], own)).toHaveLength(warnings);
});

it('`status` prints its table without a leader, too, and names the silent members', async () => {
  await using cluster = await Cluster.start(HostedNode, 2);
  const [n1, n2] = cluster.nodes as [HostedNode, HostedNode];
  await Promise.all([n1.stop(), n2.stop()]);
  await n1.start();
  expect(await quorateAt(n1.url, ['status', '--timeout=500ms'])).toMatchObject({
    code: 0,
    output: containing('no response'),
    errors: containing('No response from n2. n1 knows no leader.'),
  });
});

it('`status` shows the leader that was elected while it waited for a hanging member', async () => {
  await using cluster = await Cluster.start(HostedNode, 3);
  const leader = await cluster.settled();
  const client = connect(cluster.nodes.map(({ url }) => url));
  onTestFinished(() => client.close());
  const error = new QuorateError('timeout', 'No response.', { outcome: 'not-applied' });
  const before = (await client.memberStatuses()).map((one) =>
    one.member.id === leader.id ? { member: one.member, error } : one,
  );
  await leader.stop();
  const context = silentContext();

  await eventually(async () => {
    vi.spyOn(client, 'memberStatuses').mockResolvedValueOnce(before);
    await status({ ...context, client, json: false, statusesAtUrls: () => Promise.resolve([]) });
    expect(context.print).toHaveBeenLastCalledWith(expect.stringMatching(/^n\d +leader /m));
  });
});

it('`status` names priority 0 if a majority runs without a leader, and its advice works', async () => {
  await using cluster = await Cluster.start(HostedNode, 2);
  const [n1, n2] = cluster.nodes as [HostedNode, HostedNode];
  await Promise.all([n1.stop(), n2.stop()]);
  await Promise.all(cluster.nodes.map((node) => node.start({ RAFT_PRIORITY: '0' })));
  await eventually(async () => {
    const { errors } = await quorateAt(n1.url, ['status']);
    expect(errors).toMatch(new RegExp(`priority is 0.*POST \\S+:${n1.httpPort}/election`));
    expect(errors).not.toContain('must run');
  });
  await n1.fetch('/election', { method: 'POST' });
  await cluster.settled();
});

it('a difference of tokens is named once, and an unknown result not at all', () => {
  const differs = (id: string) => ({ id, tokens: 'different' }) as const;
  const advice = tokenAdvice([
    { id: 'n1', tokenChecks: [differs('n2'), { id: 'n4', tokens: 'unknown' }] },
    { id: 'n2', tokenChecks: [differs('n1'), differs('n3')] },
    { id: 'n3', tokenChecks: [differs('n2')] },
    { id: 'n4' },
  ]);
  expect(advice).toEqual([containing('n2 has different tokens from n1, n3,')]);
});

it('a member that cannot use its tokens file is named, with both consequences', () => {
  const advice = tokenAdvice([
    { id: 'n1', isTokensFileInvalid: false },
    { id: 'n2', isTokensFileInvalid: true },
  ]);
  expect(advice).toEqual([expect.stringMatching(/^n2 .*revoked token.*next start/)]);
});

it('the lines of a tokens file that give no access are named', () => {
  const advice = tokenAdvice([
    { id: 'n1', ignoredTokenLines: [] },
    { id: 'n2', ignoredTokenLines: [2, 5] },
  ]);
  expect(advice).toEqual([containing('of n2, lines 2, 5 give no access')]);
});

it('an HTTPS server that is named without its scheme gets a hint at https', async () => {
  const address = await listening(createServer());
  const { errors } = await quorateAt(address, ['status', '--timeout=1s']);
  expect(errors).toContain('https://');
});

it('`status` names the member that sets the quota of an almost full store', async () => {
  await using cluster = await Cluster.start(HostedNode, 1, { QUORATE_QUOTA: '10kB' });
  const { url } = cluster.nodes[0]!;
  expect((await quorateAt(url, ['status'])).errors).toBe('');
  await quorateAt(url, ['set', 'a', 'x'.repeat(8000)]);
  expect((await quorateAt(url, ['status'])).errors).toContain('give n1 more memory');
});

it('`status` names the largest folder of an almost full store, also without a quorum', async () => {
  await using cluster = await Cluster.start(HostedNode, 2, { QUORATE_QUOTA: '10kB' });
  const [n1, n2] = cluster.nodes as [HostedNode, HostedNode];
  await quorateAt(n1.url, ['set', 'logins/a', 'x']);
  await quorateAt(n1.url, ['set', 'jobs/a', 'x'.repeat(8000)]);
  await quorateAt(n1.url, ['get', 'jobs/a']);
  await n2.stop();
  expect((await quorateAt(n1.url, ['status', '--timeout=1s'])).errors).toContain(
    "of 9.8 KiB. Its largest folder is 'jobs/', with 7.9 KiB.",
  );
});

it('neither `status` nor the log blames a small folder for a full store', async () => {
  await using cluster = await Cluster.start(HostedNode, 1, { QUORATE_QUOTA: '10kB' });
  const [n1] = cluster.nodes as [HostedNode];
  await quorateAt(n1.url, ['set', 'logins/a', 'x'.repeat(700)]);
  await quorateAt(n1.url, ['set', 'large', 'x'.repeat(8000)]);
  expect((await quorateAt(n1.url, ['status'])).errors).toContain('of 9.8 KiB. A full store');
  await eventually(() => expect(n1.output).toContain('of 9.8 KiB. Remove keys'));
});

it('`status` reports a dead member without the outcome of a write', async () => {
  await using cluster = await Cluster.start(HostedNode, 3);
  await cluster.nodes[2]!.stop();
  const { errors } = await quorateAt(cluster.nodes[0]!.url, ['status', '--timeout=1s']);
  expect(errors).toMatch(/n3: .* It may be down/);
  expect(errors).not.toContain('Nothing was changed');
});

const startWith = ({ cert, key }: { cert: string; key: string }) =>
  Cluster.start(HostedNode, 1, {
    RAFT_TLS_CA_FILE: cert,
    RAFT_TLS_CERT_FILE: cert,
    RAFT_TLS_KEY_FILE: key,
    RAFT_TLS_ALLOWED_PEERS: 'n1',
  });

it("`status` succeeds and shows the log's one warning about a certificate that expires", async () => {
  const files = expiringCertificate(temporaryFolder(onTestFinished), 'n1', 3);
  await using cluster = await startWith(files);
  const [n1] = cluster.nodes as [HostedNode];
  const outcome = await quorateAt(n1.url, ['status']);
  const logged = () => n1.output.match(/RAFT_TLS_CERT_FILE: .* expires in 2 days.*/g);
  await eventually(() => expect(logged()).toHaveLength(1));
  expect(outcome).toMatchObject({ code: 0, errors: containing(`n1: ${logged()![0]}`) });
});

it('`status` names a key that does not fit its certificate, until the file is right again', async () => {
  const dir = temporaryFolder(onTestFinished);
  const files = expiringCertificate(dir, 'n1', 99);
  const [right, wrong] = [files, expiringCertificate(dir, 'n1', 99)].map(({ key }) =>
    readFileSync(key),
  );
  await using cluster = await startWith(files);
  const [n1] = cluster.nodes as [HostedNode];
  for (const [key, isInvalid] of [
    [wrong!, true],
    [right!, false],
  ] as const) {
    writeFileSync(files.key, key);
    await eventually(async () =>
      expect((await n1.status()).isCertificateFileInvalid).toBe(isInvalid),
    );
    const { errors } = await quorateAt(n1.url, ['status']);
    expect(/n1: RAFT_TLS_KEY_FILE must hold the key .* restart/.test(errors)).toBe(isInvalid);
  }
});
