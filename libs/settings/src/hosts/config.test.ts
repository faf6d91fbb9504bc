import { homedir } from 'node:os';
import { defaultElections, defaultLimits, defaultTiming } from '@quorate/raft/internals';
import { describe, expect, it } from 'vitest';
import { readConfig } from './config.js';
import { ConfigError } from '../parse/config-error.js';
import { fromEnvironment } from './from-environment.js';
import { defaults } from '../parse/variables.js';

const read = (env: NodeJS.ProcessEnv) => readConfig(env, false);

function faultOf(env: NodeJS.ProcessEnv): string {
  try {
    read(env);
  } catch (error) {
    expect(error).toBeInstanceOf(ConfigError);
    return (error as ConfigError).message;
  }
  throw new Error('the configuration was accepted');
}

describe('readConfig', () => {
  it('has a default for every variable', () => {
    expect(read({})).toMatchObject({
      id: 'n1',
      http: { host: '127.0.0.1', port: 8000, advertise: '127.0.0.1' },
      raft: { host: '127.0.0.1', port: 9000, advertise: '127.0.0.1' },
      volumeDir: '.quorate/n1',
      bootstrap: false,
      tuning: {},
      allowedOrigins: [],
      log: { level: 'info', format: 'json' },
    });
  });

  it("documents the library's defaults", () => {
    const { heartbeatMs, electionMs } = defaultTiming;
    expect(read(defaults).tuning).toEqual({
      timing: { heartbeatMs, electionMs },
      elections: { priority: defaultElections.priority },
      limits: { trailingEntries: defaultLimits.trailingEntries },
      leaseReads: false,
      holdFeatures: false,
      skipCommands: [],
    });
  });

  it('reads ports, node id and volume directory', () => {
    const config = read({
      HTTP_SERVER_PORT: '8001',
      RAFT_SERVER_PORT: '9001',
      RAFT_NODE_ID: 'n2',
      RAFT_VOLUME_DIR: '/tmp/node2',
    });
    expect(config).toMatchObject({ id: 'n2', http: { port: 8001 }, raft: { port: 9001 } });
    expect(config.volumeDir).toBe('/tmp/node2');
  });

  it('makes log lines readable on a terminal, unless LOG_FORMAT is set', () => {
    expect(readConfig({}, true).log.format).toBe('pretty');
    expect(readConfig({ LOG_FORMAT: 'json' }, true).log.format).toBe('json');
  });

  it.each([
    ['HTTP_SERVER_PORT', 'http'],
    ['HTTP_SERVER_PORT', '0'],
    ['HTTP_SERVER_PORT', '65536'],
    ['HTTP_SERVER_PORT', '-1'],
    ['RAFT_SERVER_PORT', ''],
    ['RAFT_SERVER_PORT', '80.5'],
    ['RAFT_NODE_ID', ''],
    ['RAFT_NODE_ID', 'n 1'],
    ['RAFT_NODE_ID', 'n'.repeat(64)],
    ['RAFT_NODE_ID', '..'],
    ['RAFT_VOLUME_DIR', ''],
    ['RAFT_BOOTSTRAP', 'yes'],
    ['RAFT_ELECTION_MS', '500'],
    ['RAFT_ELECTION_MS', '1000-500'],
    ['RAFT_ELECTION_MS', '50-100'],
    ['RAFT_HEARTBEAT_MS', '0'],
    ['HTTP_HOST', 'a b'],
    ['HTTP_HOST', '0.0.0.0'],
    ['QUORATE_ALLOWED_ORIGINS', 'localhost:8080'],
    ['QUORATE_ALLOWED_ORIGINS', 'http://localhost:8080/page'],
    ['RAFT_PRIORITY', '11'],
    ['RAFT_LEASE_READS', 'maybe'],
    ['RAFT_SNAPSHOT_ENTRIES', '0'],
    ['RAFT_TRAILING_ENTRIES', 'all'],
    ['RAFT_AUTOPILOT', 'maybe'],
    ['RAFT_AUTOPILOT_DEAD_AFTER_MS', '1h30'],
    ['RAFT_HEARTBEAT_MS', '1.000'],
    ['RAFT_ELECTION_MS', '500-1s'],
    ['RAFT_AUTOPILOT_MIN_VOTERS', '0'],
    ['RAFT_TLS_CA_FILE', ''],
    ['QUORATE_CHAOS', 'yes'],
    ['LOG_LEVEL', 'loud'],
    ['LOG_FORMAT', 'xml'],
  ])("the error names %s when its value is '%s'", (name, value) => {
    expect(faultOf({ [name]: value })).toContain(name);
  });

  it('one error names all variables that are wrong', () => {
    const fault = faultOf({ HTTP_SERVER_PORT: 'x', RAFT_NODE_ID: '/' });
    expect(fault.split('\n')).toHaveLength(2);
  });

  it('refuses the same port for both servers', () => {
    expect(faultOf({ HTTP_SERVER_PORT: '9000' })).toContain('are both 9000');
  });

  describe('the list of initial members', () => {
    const list = 'n1=host1:9000,n2=host2:9001';
    const members = [
      { id: 'n1', address: 'host1:9000' },
      { id: 'n2', address: 'host2:9001' },
    ];

    it.each([
      list,
      ' n1 = host1:9000 , n2=host2:9001, ',
      `"${list}"`,
      `'${list}'`,
      'n1=http://host1:9000/,n2=HOST2:9001',
      'n1=host1:9000\nn2=host2:9001',
      'n1="host1:9000";n2="host2:9001"',
    ])('can be written as %j', (text) => {
      expect(read({ RAFT_INITIAL_MEMBERS: text, RAFT_HOST: '0.0.0.0' }).initialMembers).toEqual(
        members,
      );
    });

    it.each([
      ['host1:9000', "'host1:9000' does not begin with a node id"],
      ['n1=host1', "'n1=host1' has no address as host:port"],
      ['n1=host1:0', 'host:port'],
      ['n1=host1:90000', 'host:port'],
      ['n1=:9000', 'host:port'],
      ['n1=0.0.0.0:9000', 'no node can reach'],
      ['n1=a:9000,n1=b:9000', 'n1 is listed twice'],
      ['n1=a:9000,n2=a:9000', 'n1 and n2 have the same address'],
      ['N1=a:9000,n2=b:9000', 'names N1, but RAFT_NODE_ID is n1'],
      ['n1=a:9000,n2=b:9000', 'set RAFT_HOST'],
    ])('%s is refused with a reason', (text, fault) => {
      expect(faultOf({ RAFT_INITIAL_MEMBERS: text })).toContain(fault);
    });

    it('is the default for the addresses of this node', () => {
      const env = { RAFT_INITIAL_MEMBERS: list, RAFT_NODE_ID: 'n2', RAFT_HOST: '0.0.0.0' };
      const raft = { host: '0.0.0.0', port: 9001, advertise: 'host2', address: 'host2:9001' };
      expect(read(env).raft).toEqual(raft);
      expect(read({ ...env, HTTP_HOST: '0.0.0.0' }).http.advertise).toBe('host2');
      expect(read({ ...env, HTTP_HOST: '10.0.0.2' })).toMatchObject({
        http: { advertise: '10.0.0.2' },
        allowedHosts: ['host2'],
      });
      expect(read({ ...env, RAFT_SERVER_PORT: '9' }).raft).toEqual({ ...raft, port: 9 });
      expect(read({ ...env, RAFT_ADVERTISE_HOST: 'other' }).raft.address).toBe('other:9001');
    });

    it('has priority over RAFT_BOOTSTRAP', () => {
      const env = { RAFT_INITIAL_MEMBERS: 'n1=localhost:9000', RAFT_BOOTSTRAP: 'true' };
      expect(read(env).bootstrap).toBe(false);
    });
  });

  it('autopilot, TLS, lease reads and fault injection are off by default', () => {
    expect(read({})).toMatchObject({ tls: null, chaos: false });
    expect(read({}).tuning).toEqual({});
  });

  it('reads the settings of the autopilot', () => {
    const env = { RAFT_AUTOPILOT: 'dry-run', RAFT_AUTOPILOT_DEAD_AFTER_MS: '60000' };
    expect(read(env).tuning.autopilot).toEqual({ removeDeadAfterMs: 60_000, dryRun: true });
    const on = { ...env, RAFT_AUTOPILOT: 'on', RAFT_AUTOPILOT_MIN_VOTERS: '5' };
    expect(read(on).tuning.autopilot).toMatchObject({ dryRun: false, minVoters: 5 });
  });

  it('refuses an autopilot timeout that is shorter than an election timeout', () => {
    const env = { RAFT_AUTOPILOT_DEAD_AFTER_MS: '999' };
    expect(faultOf({ ...env, RAFT_AUTOPILOT: 'on' })).toContain(
      'at least the longest election timeout',
    );
    expect(read(env).tuning.autopilot).toBeUndefined();
  });

  it('requires all three TLS files or none', () => {
    const files = { RAFT_TLS_CERT_FILE: 'n1.pem', RAFT_TLS_KEY_FILE: 'n1.key' };
    expect(faultOf(files)).toContain('set RAFT_TLS_CA_FILE too');
    const tls = { cert: 'n1.pem', key: 'n1.key', ca: 'ca.pem' };
    expect(read({ ...files, RAFT_TLS_CA_FILE: 'ca.pem' }).tls).toEqual(tls);
  });

  it('reads lists of values separated by commas', () => {
    const config = read({
      QUORATE_ALLOWED_ORIGINS: 'http://localhost:8080, http://127.0.0.1:8080',
    });
    expect(config.allowedOrigins).toEqual(['http://localhost:8080', 'http://127.0.0.1:8080']);
  });
});

describe('the list QUORATE_ALLOWED_HOSTS', () => {
  it('can contain whole addresses, and names with underscores', () => {
    const list = 'quorate, http://quorate.example:8000/, my_service:8000, [::1]:8000';
    const { allowedHosts, warnings } = read({ QUORATE_ALLOWED_HOSTS: list });
    expect(allowedHosts).toEqual(['quorate', 'quorate.example', 'my_service', '::1']);
    expect(warnings).toEqual([]);
  });

  it('causes a warning for a name that no request can have', () => {
    const { allowedHosts, warnings } = read({ QUORATE_ALLOWED_HOSTS: 'quorate,*.example' });
    expect(allowedHosts).toEqual(['quorate']);
    expect(warnings).toEqual([expect.stringContaining("'*.example'")]);
  });
});

it('the address of a node encloses an IPv6 host in brackets', () => {
  expect(read({ RAFT_HOST: '::1' }).raft.address).toBe('[::1]:9000');
});

describe('fromEnvironment and readConfig', () => {
  const member = { RAFT_NODE_ID: 'n1', RAFT_INITIAL_MEMBERS: 'n1=localhost:9000' };

  it.each(['X # until Monday', '"X" # why\r', " 'X' "])(
    'both read values written as %j',
    (form) => {
      const clean = {
        ...member,
        RAFT_HOLD_FEATURES: 'on',
        RAFT_SERVER_PORT: '9401',
        RAFT_HOST: 'localhost.',
      };
      const env = Object.fromEntries(
        Object.entries(clean).map(([name, value]) => [name, form.replace('X', value)]),
      );
      const expected = {
        id: 'n1',
        holdFeatures: true,
        initialMembers: [{ id: 'n1', address: 'localhost:9000' }],
      };
      expect({ ...read(env), ...read(env).tuning }).toMatchObject(expected);
      expect(fromEnvironment(env)).toMatchObject(expected);
    },
  );
});

it('the error for RAFT_AUTOPILOT lists all its values', () => {
  expect(faultOf({ RAFT_AUTOPILOT: 'maybe' })).toContain('must be on, off or dry-run');
});

describe('a value', () => {
  const clean = {
    RAFT_NODE_ID: 'n2',
    HTTP_SERVER_PORT: '8001',
    HTTP_HOST: 'n2.example',
    RAFT_INITIAL_MEMBERS: 'n1=n1.example:9000',
    RAFT_BOOTSTRAP: 'true',
    QUORATE_TOKENS_FILE: `${homedir()}/tokens`,
    QUORATE_ALLOWED_HOSTS: 'a.example,b.example',
    QUORATE_ALLOWED_ORIGINS: 'https://a.example',
    LOG_LEVEL: 'warn',
    RAFT_HEARTBEAT_MS: '200',
    RAFT_ELECTION_MS: '1000-2000',
  };

  it.each(['X\r', ' X ', '"X"', "'X'\r", 'X # why', '"X" # why\r'])(
    'can be delivered as %j',
    (form) => {
      const typed = Object.entries(clean).map(
        ([name, value]) => [name, form.replace('X', value)] as const,
      );
      expect(read(Object.fromEntries(typed))).toEqual(read(clean));
    },
  );

  it.each([
    ['HTTP_HOST', 'n2.example.'],
    ['RAFT_HEARTBEAT_MS', '0.2s'],
    ['RAFT_ELECTION_MS', '1000ms - 2s'],
    ['RAFT_ELECTION_MS', '1–2 s'],
    ['RAFT_INITIAL_MEMBERS', 'n1=n1.example.:9000'],
    ['QUORATE_TOKENS_FILE', '"~/tokens"'],
    ['QUORATE_ALLOWED_HOSTS', '"a.example.","b.example"'],
    ['QUORATE_ALLOWED_ORIGINS', 'https://A.example:443/'],
  ])('of %s can be written as %s', (name, value) => {
    expect(read({ ...clean, [name]: value })).toEqual(read(clean));
  });

  it.each([
    'RAFT_BOOTSTRAP',
    'RAFT_LEASE_READS',
    'RAFT_AUTOPILOT',
    'QUORATE_CHAOS',
    'QUORATE_INSECURE',
    'QUORATE_CHANNELS',
  ])('of %s can be on, off, true or false', (name) => {
    const withValue = (value: string) => read({ HTTP_HOST: 'n1.example', [name]: value });
    expect(withValue('True')).toEqual(withValue('on'));
    expect(withValue('false')).toEqual(withValue('OFF'));
    expect(withValue('on')).not.toEqual(withValue('off'));
  });
});

describe('an unknown variable', () => {
  it.each([
    ['QUORATE_TOKEN_FILE', 'QUORATE_TOKENS_FILE'],
    ['RAFT_TOKENS_FILE', 'QUORATE_TOKENS_FILE'],
    ['quorate_tokens_file', 'QUORATE_TOKENS_FILE'],
    ['\u200BQUORATE_TOKENS_FILE', 'QUORATE_TOKENS_FILE'],
    ['RAFT_PORT', 'RAFT_SERVER_PORT'],
    ['RAFT_VOLUEM_DIR', 'RAFT_VOLUME_DIR'],
    ['RAFT_DATA_DIR', 'RAFT_VOLUME_DIR'],
  ])('%j gets a warning that suggests %s and omits the value', (name, meant) => {
    const { warnings } = read({ [name]: 'sesame', RAFT_VOLUME_DIR: 'a', QUORATE_TOKENS_FILE: 'b' });
    expect(warnings).toEqual([expect.stringContaining(`Did you mean ${meant}?`)]);
    expect(warnings[0]).not.toContain('sesame');
  });

  it('is named beside the error that it causes', () => {
    expect(faultOf({ QUORATE_TLS_CERT_FILE: 'a', QUORATE_TLS_SECRET: 'b' })).toContain(
      'QUORATE_TLS_SECRET is not a setting',
    );
  });

  it('gets no warning if it is from Kubernetes or for the command quorate', () => {
    const env = {
      QUORATE_SERVICE_HOST: '10.0.0.1',
      QUORATE_SERVICE_PORT_HTTP: '8000',
      QUORATE_PORT: 'tcp://10.0.0.1:8000',
      RAFT_PEERS_PORT_9000_TCP_ADDR: '10.0.0.2',
      QUORATE_URL: 'n1.example',
      QUORATE_SUPERVISED: 'on',
      QUORATE_COMMAND: 'quorate',
    };
    expect(read(env).warnings).toEqual([]);
  });
});
