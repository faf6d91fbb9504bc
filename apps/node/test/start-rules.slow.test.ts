import {
  cpSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { Server } from 'node:net';
import { basename } from 'node:path';
import { embed } from '@quorate/embed';
import { Log, startNode, toLogger } from '@quorate/embed/internals';
import { fromEnvironment, readNodeConfig } from '@quorate/settings';
import { RaftNode } from '@quorate/raft';
import { replicate, Replicated } from '@quorate/typed';
import { freePorts, temporaryFolder } from '@quorate/test-kit';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { serve } from '../src/server.js';
import { CompanyCa } from './company-ca.js';

type Variables = Record<string, string>;

class Counter extends Replicated({ n: 0 }, { next: (state) => ++state.n }) {}

const logger = { info: vi.fn(), warn: vi.fn(), error: vi.fn() };

/** Each way starts a node, adds 1 to a counter in its volume, stops it, and returns the count. */
const ways = {
  async 'quorate node'(variables: Variables, file: string | null = null) {
    const counter = new Counter();
    // Unlike an application, this node does not run alone by default.
    const single = { RAFT_BOOTSTRAP: 'on', RAFT_SERVER_PORT: String(port) };
    const config = readNodeConfig(file, { ...single, ...variables }, false);
    const { close } = await startNode(config, new Log(toLogger(logger)), { states: { counter } });
    return counter.next().finally(close);
  },
  async embed(variables: Variables) {
    const counter = new Counter();
    const app = await embed({ variables, logger, states: { counter } });
    return counter.next().finally(() => app.close());
  },
  async fromEnvironment(variables: Variables) {
    const counter = new Counter();
    const node = await replicate(counter, fromEnvironment(variables));
    return counter.next().finally(() => node.close());
  },
};

const warnings = () =>
  [...logger.warn.mock.calls, ...vi.mocked(process).emitWarning.mock.calls].map(([text]) =>
    String(text),
  );

/** The variables of the only member of a cluster, with the default volume. */
let member: Variables;
let port: number;

beforeEach(async () => {
  const before = process.cwd();
  process.chdir(temporaryFolder(onTestFinished));
  onTestFinished(() => process.chdir(before));
  vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => void vi.restoreAllMocks());
  logger.warn.mockClear();
  port = await freePorts(1);
  member = { RAFT_NODE_ID: 'n1', RAFT_INITIAL_MEMBERS: `n1=127.0.0.1:${port}` };
});

function createTlsFiles(): Variables {
  new CompanyCa('.').issue('n1', 'intermediate');
  return {
    RAFT_TLS_CERT_FILE: 'n1.pem',
    RAFT_TLS_KEY_FILE: 'n1.key',
    RAFT_TLS_CA_FILE: 'ca.pem',
    RAFT_TLS_ALLOWED_PEERS: 'n1',
  };
}

const noTls = { RAFT_TLS_CERT_FILE: '', RAFT_TLS_KEY_FILE: '', RAFT_TLS_CA_FILE: '' };

const slips: [Variables, RegExp][] = [
  [{ RAFT_VOLUME_DIR: '' }, /RAFT_VOLUME_DIR must be .* empty.* remove the variable/],
  [{ RAFT_VOLUME_DIR: ' ""\r' }, /RAFT_VOLUME_DIR must be .* empty/],
  [{ RAFT_VOLUME_DIR: '${DATA}/n1' }, /RAFT_VOLUME_DIR must be a plain path, but \${DATA} would/],
  [{ RAFT_VOLUME_DIR: '{{ dir }}' }, /plain path, but {{ would/],
  [{ RAFT_VOLUME_DIR: 'undefined/data' }, /plain path, but undefined would/],
  [{ RAFT_VOLUME_DIR: '“data”' }, /plain path, but “ would/],
  [{ RAFT_VOLUME_DIR: 'data/$POD' }, /plain path, but \$POD would/],
  [{ RAFT_VOLUME_DIR: '%APPDATA%/n1' }, /plain path, but %APPDATA% would/],
  [{ RAFT_VOLUME_DIR: 'data # on the SSD' }, /plain path, but # would.*create the directory/],
  [{ RAFT_VOLUME_DIR: 'data\t# see a/b' }, /plain path, but # would/],
  [{ RAFT_VOLUME_DIR: ' # later' }, /plain path, but # would/],
  [{ RAFT_VOLUME_DIR: '"data' }, /plain path, but " would/],
  ...['RAFT_DIR', 'RAFT_VOLUMEDIR', 'RAFT_STORAGE_DIR', 'QUORATE_DATA', 'raft_volume_dir'].map(
    (name): [Variables, RegExp] => [
      { [name]: 'data' },
      new RegExp(`as the volume: ${name}\\. .*Set RAFT_VOLUME_DIR`),
    ],
  ),
  [{ RAFT_ELECTION_MS: '50-100' }, /must start above 100/],
  [{ RAFT_SKIP_COMMANDS: '12' }, /RAFT_SKIP_COMMANDS.* must be index\/term/],
  [{ RAFT_TLS_CERT: 'n1.pem' }, /Rename it to RAFT_TLS_CERT_FILE/],
  [{ RAFT_ALLOWED_PEERS: 'n1' }, /Rename it to RAFT_TLS_ALLOWED_PEERS/],
  [{ RAFT_NODE_ID: '' }, /RAFT_NODE_ID.* must be 1 to 63/],
  [{ RAFT_NODE_ID: 'N1' }, /names n1, but RAFT_NODE_ID is N1/],
  [{ RAFT_NODE_ID: '..' }, /cannot be the name of a directory/],
  [{ RAFT_SERVER_PORT: '9e3' }, /RAFT_SERVER_PORT.* must be a port/],
  [{ RAFT_ADVERTISE_HOST: 'a b' }, /RAFT_ADVERTISE_HOST.* must be a host name/],
  [{ RAFT_HOLD_FEATURES: 'yes' }, /RAFT_HOLD_FEATURES.* must be on, off/],
  [{ RAFT_INITIAL_MEMBERS: 'n1=n1.invalid:9000' }, /listens only on 127.0.0.1.*set RAFT_HOST/],
  [{ RAFT_NODE_ID: 'n2', RAFT_HOST: '0.0.0.0' }, /all addresses.*set RAFT_ADVERTISE_HOST/],
  [{ RAFT_HOST: '0.0.0.0' }, /RAFT_HOST=0.0.0.0 needs TLS/],
  [noTls, /RAFT_TLS_CERT_FILE must be the path of a file, but is empty/],
  [{ RAFT_TLS_CA_FILE: 'ca.pem' }, /set RAFT_TLS_CERT_FILE and RAFT_TLS_KEY_FILE too/],
  [{ RAFT_TLS_ALLOWED_PEERS: '' }, /RAFT_TLS_ALLOWED_PEERS.* must be a list/],
  [{ RAFT_TLS_ALLOWED_PEERS: 'n1' }, /RAFT_TLS_ALLOWED_PEERS must be/],
];

describe.each(Object.entries(ways))('%s', (_, count) => {
  it.each(slips)('rejects %j, and creates nothing', async (slip, error) => {
    await expect(count({ ...member, ...slip })).rejects.toThrow(error);
    expect(readdirSync('.')).toEqual([]);
  });

  it.each([
    ['"data"\r', 'data'],
    ["'o'brien'", "o'brien"],
    ['c#', 'c#'],
  ])('stores the volume %j in the directory %j', async (RAFT_VOLUME_DIR, name) => {
    await count({ RAFT_VOLUME_DIR });
    expect(readdirSync('.')).toEqual([name]);
  });

  it.each([
    ['old # one', 'old # one'],
    ['${DATA}', '${DATA}'],
    ['data # on the SSD', 'data'],
  ])('with the value %j, opens an existing volume in %j', async (RAFT_VOLUME_DIR, name) => {
    await count({ RAFT_VOLUME_DIR: 'plain' });
    renameSync('plain', name);
    expect(await count({ RAFT_VOLUME_DIR })).toBe(2);
  });

  it('creates a volume inside an existing directory whose name looks like a comment', async () => {
    mkdirSync('team #1');
    expect(await count({ RAFT_VOLUME_DIR: 'team #1/n1' })).toBe(1);
  });

  it('only warns of an unknown name if RAFT_VOLUME_DIR is set, or the default directory exists', async () => {
    expect(await count({ RAFT_VOLUME_DIR: 'data', QUORATE_NEWER: 'on' })).toBe(1);
    await count({});
    expect(await count({ RAFT_VOLUMEDIR: 'data' })).toBe(2);
    expect(warnings().join('\n')).toMatch(
      /QUORATE_NEWER is not a setting[^]*RAFT_VOLUMEDIR is not[^]*the volume is .*\.quorate.*n1\./,
    );
  });

  it('reads a name that has a byte order mark', async () => {
    const RAFT_INITIAL_MEMBERS = `n2=127.0.0.1:${port}`;
    await count({ '\uFEFFRAFT_NODE_ID': 'n2', RAFT_INITIAL_MEMBERS });
    expect(globSync('.quorate*/*').map((dir) => basename(dir))).toEqual(['n2']);
  });

  it('does not hide the volume of a release that ignored an id with a byte order mark', async () => {
    await count({});
    const marked = { '\uFEFFRAFT_NODE_ID': 'n2', RAFT_BOOTSTRAP: 'on' };
    await expect(count(marked)).rejects.toThrow('To keep that volume, set RAFT_NODE_ID=n1');
    expect(await count({ ...marked, RAFT_NODE_ID: 'n1', RAFT_SERVER_PORT: String(port) })).toBe(2);
  });

  it('bootstraps without a list of members, with RAFT_BOOTSTRAP=on', async () => {
    const first = { RAFT_NODE_ID: 'a', RAFT_SERVER_PORT: String(port), RAFT_BOOTSTRAP: 'on' };
    for (const n of [1, 2]) expect(await count(first)).toBe(n);
  });

  it('starts beside the variables of clients and of Kubernetes Services', async () => {
    const others = { QUORATE_TOKEN: 'x', DRAFT_DIR: 'x', RAFT_SERVICE_HOST: '127.0.0.1' };
    expect(await count({ ...others })).toBe(1);
  });

  it.each(['', 'not found\n'])('rejects a CA file with the text %j', async (text) => {
    const tls = createTlsFiles();
    writeFileSync('ca.pem', text);
    await expect(count({ ...member, ...tls })).rejects.toThrow(
      'RAFT_TLS_CA_FILE must hold a certificate',
    );
  });

  it('reads TLS files in UTF-16', async () => {
    const tls = createTlsFiles();
    for (const file of ['n1.pem', 'n1.key', 'ca.pem']) {
      writeFileSync(file, `\uFEFF${readFileSync(file, 'utf8')}`, 'utf16le');
    }
    expect(await count({ ...member, ...tls })).toBe(1);
  });
});

it('quorate node restarts with its data if its file has a tab before a comment', async () => {
  writeFileSync('node.env', 'RAFT_VOLUME_DIR=data\t# on the fast disk\n');
  for (const n of [1, 2]) expect(await ways['quorate node'](member, 'node.env')).toBe(n);
  expect(readdirSync('.').sort()).toEqual(['data', 'node.env']);
});

describe.each(['embed', 'fromEnvironment'] as const)('in an application, %s', (way) => {
  const count = ways[way];
  const production = { NODE_ENV: 'production' };
  const confirmed = { ...production, RAFT_BOOTSTRAP: 'on' };
  const fromDevelopment = /was created outside production.*once with RAFT_BOOTSTRAP=on/;

  it("leaves names without Quorate's prefixes, and a client's token file, to the application", async () => {
    const own = { VOLUME_DIR: 'x', DRAFT_VOLUME_DIR: 'x', TLS_CERT_FILE: 'x' };
    expect(await count({ ...own, QUORATE_TOKENS_FILE: '' })).toBe(1);
    expect(await count({ QUORATE_TOKEN_FILE: 'x' })).toBe(2);
  });

  it('runs alone with the empty cluster variables of a template', async () => {
    expect(await count({ RAFT_NODE_ID: '', RAFT_INITIAL_MEMBERS: '', RAFT_HOST: '' })).toBe(1);
  });

  it('needs RAFT_BOOTSTRAP=on once, before a copy of a development volume runs in production', async () => {
    await count({});
    cpSync('.quorate-state/n1', 'copy', { recursive: true });
    const copy = { ...production, RAFT_VOLUME_DIR: 'copy' };
    await expect(count(copy)).rejects.toThrow(fromDevelopment);
    await expect(count({ ...copy, ...member })).rejects.toThrow(fromDevelopment);
    await expect(count({ ...copy, RAFT_BOOTSTRAP: 'off' })).rejects.toThrow(fromDevelopment);
    expect(await count({ ...copy, ...confirmed })).toBe(2);
    expect(await count({ RAFT_VOLUME_DIR: 'copy' })).toBe(3);
    expect(await count(copy)).toBe(4);
  });

  it('needs no confirmation for a volume that was created in production, or with the variable', async () => {
    await count({ ...member, ...production, RAFT_VOLUME_DIR: 'a' });
    await count({ RAFT_BOOTSTRAP: 'on', RAFT_VOLUME_DIR: 'b' });
    for (const RAFT_VOLUME_DIR of ['a', 'b']) {
      expect(await count({ ...production, RAFT_VOLUME_DIR })).toBe(2);
    }
  });

  it('marks a development volume with the empty file `unconfirmed`, which those of 0.17 lack', async () => {
    const mark = '.quorate-state/n1/unconfirmed';
    await count(member);
    expect(readFileSync(mark, 'utf8')).toBe('');
    await expect(count(production)).rejects.toThrow(fromDevelopment);
    rmSync(mark);
    await count({});
    expect(await count(production)).toBe(3);
  });

  it('creates no empty store if a confirmed volume is missing', async () => {
    await count(confirmed);
    rmSync('.quorate-state', { recursive: true });
    await expect(count(production)).rejects.toThrow('would create a new cluster');
  });

  it.each(['"production"', "'production'\r", 'production # live'])(
    'takes NODE_ENV=%j for production',
    async (NODE_ENV) => {
      await expect(count({ NODE_ENV })).rejects.toThrow('NODE_ENV is production');
    },
  );

  it.each(['staging', 'prod'])(
    'creates no cluster alone with NODE_ENV=%s, but opens an existing volume',
    async (NODE_ENV) => {
      await expect(count({ NODE_ENV })).rejects.toThrow(`${NODE_ENV}, which counts as production`);
      await count({ NODE_ENV: 'development' });
      expect(await count({ NODE_ENV })).toBe(2);
    },
  );

  it('first advises a developer a NODE_ENV whose volume does not open in production', async () => {
    await expect(count({ NODE_ENV: 'dev' })).rejects.toThrow(
      /sees\. Outside a deployment, set NODE_ENV to development or test\./,
    );
    await expect(count(production)).rejects.not.toThrow('Outside a deployment');
    await count({ NODE_ENV: 'test' });
    await expect(count({ ...production, ...member })).rejects.toThrow(fromDevelopment);
  });

  it('starts a restored single replica in production', async () => {
    const counter = new Counter();
    const old = { RAFT_VOLUME_DIR: 'old' };
    await using host =
      way === 'embed'
        ? await embed({ variables: old, logger, states: { counter } })
        : await replicate(counter, fromEnvironment(old));
    await counter.next();
    const node = 'node' in host ? host.node : host;
    await node.snapshot();
    const { log, snapshots } = fromEnvironment({ RAFT_VOLUME_DIR: 'new' });
    await RaftNode.restore({ id: 'n1', log, snapshots, source: node.exportSnapshot() });
    expect(await count({ ...production, RAFT_VOLUME_DIR: 'new' })).toBe(2);
  });

  it('opens no peer port with RAFT_BOOTSTRAP=on alone', async () => {
    const listen = vi.spyOn(Server.prototype, 'listen');
    expect(await count(confirmed)).toBe(1);
    // The volume's lock listens too, but on a path.
    const targets = listen.mock.calls.map(([target]) => target as unknown);
    expect(targets).not.toContainEqual(expect.any(Number));
    expect(targets).not.toContainEqual(expect.objectContaining({ port: 9000 }));
  });
});

it.each([
  [{ QUORATE_TOKENS_FILE: '' }, 'QUORATE_TOKENS_FILE must be the path of a file'],
  [{ QUORATE_TOKEN_FILE: 'tokens' }, 'Rename it to QUORATE_TOKENS_FILE'],
  [{ QUORATE_TLS_CERT_FILE: '', QUORATE_TLS_KEY_FILE: '' }, 'QUORATE_TLS_CERT_FILE must be'],
])('no server opens with %j', async (slip, error) => {
  const variables = { ...slip, HTTP_SERVER_PORT: String(port) };
  expect(() => readNodeConfig(null, variables, false)).toThrow(error);
  await expect(embed({ variables, logger, server: serve() })).rejects.toThrow(error);
});
