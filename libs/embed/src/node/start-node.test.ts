import { readdirSync } from 'node:fs';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { embed } from '../embed.js';
import type { Server } from '../options.js';
import type { StartingNode } from '../server/served-node.js';

const logger = { info: String, warn: String, error: String };

const http = { HTTP_HOST: '0.0.0.0', HTTP_ADVERTISE_HOST: 'n1.example' };
const peers = { RAFT_HOST: '0.0.0.0', RAFT_ADVERTISE_HOST: 'n1.example' };
const tokens = { QUORATE_TOKENS_FILE: 'tokens' };
const tls = { RAFT_TLS_CERT_FILE: 'none', RAFT_TLS_KEY_FILE: 'none', RAFT_TLS_CA_FILE: 'none' };
const https = { QUORATE_TLS_CERT_FILE: 'none', QUORATE_TLS_KEY_FILE: 'none' };
const passed = /^passed$/;

it.each([
  [http, /^HTTP_HOST=0.0.0.0 needs access tokens.*QUORATE_TOKENS_FILE.*QUORATE_INSECURE=on.$/],
  [peers, /^RAFT_HOST=0.0.0.0 needs TLS.*RAFT_TLS_CERT_FILE.*QUORATE_INSECURE=on.$/],
  [{ ...http, ...peers }, /^HTTP_HOST.*\nRAFT_HOST/],
  [{ ...http, ...peers, ...tokens }, /^RAFT_HOST/],
  [{ ...http, ...peers, ...tokens, ...https }, /^RAFT_HOST/],
  [{ ...http, ...https }, /^HTTP_HOST/],
  [{ ...http, ...peers, ...tls }, /^HTTP_HOST.*$/],
  [{ ...http, ...peers, ...tokens, ...tls }, /^RAFT_TLS_CERT_FILE cannot be read/],
  [{ ...http, ...tokens }, passed],
  [{ ...http, ...peers, QUORATE_INSECURE: 'on' }, passed],
  [{ ...http, ...peers, ...tokens, QUORATE_INSECURE: 'on' }, passed],
  [{ HTTP_HOST: 'localhost', RAFT_HOST: '::1' }, passed],
])('a network address needs protection or consent: %j gives %s', async (given, outcome) => {
  const RAFT_VOLUME_DIR = temporaryFolder(onTestFinished);
  // This server ends the start before any port is open.
  const server = { start: () => Promise.reject(new Error('passed')) };
  const variables = { ...given, RAFT_VOLUME_DIR };
  await expect(embed({ variables, server, logger })).rejects.toThrow(outcome);
  expect(readdirSync(RAFT_VOLUME_DIR)).toEqual([]);
});

it.each([
  [{ ...http, ...peers }, ['HTTP_HOST', 'RAFT_HOST']],
  [{ ...http, ...peers, ...tokens }, ['RAFT_HOST']],
  [http, ['HTTP_HOST']],
  [{}, []],
])('the start names each port that QUORATE_INSECURE opens: %j gives %j', async (given, names) => {
  const RAFT_VOLUME_DIR = temporaryFolder(onTestFinished);
  const server = { start: () => Promise.reject(new Error('passed')) };
  const variables = { ...given, RAFT_VOLUME_DIR, QUORATE_INSECURE: 'on' };
  const warn = vi.fn<(text: string) => void>();
  await expect(embed({ variables, server, logger: { ...logger, warn } })).rejects.toThrow(passed);
  const named = warn.mock.calls.map(
    ([text]) => /INSECURE=on allows (\w+).*port \d/.exec(text)?.[1],
  );
  expect(named.filter(Boolean)).toEqual(names);
});

it('a node in memory opens no port, and needs no consent for its hosts', async () => {
  await using app = await embed({ inMemory: true, variables: { ...http, ...peers }, logger });
  expect(await app.db.increment('n')).toBe(1);
});

it('a node that stops while it starts reports why it has stopped', async () => {
  const server: Server<StartingNode> = {
    async start({ open }) {
      const { node } = await open();
      await node.barrier();
      const unknownVersion = Buffer.of(31);
      await Promise.allSettled([node.propose(unknownVersion), node.closed]);
      throw new Error('the node is stopped');
    },
  };
  await expect(embed({ inMemory: true, server, logger })).rejects.toThrow(
    /a command of version 31.*RAFT_SKIP_COMMANDS=/,
  );
});
