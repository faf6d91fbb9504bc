import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import {
  readNodeConfig,
  readOfflineConfig,
  splitConfigOption,
  variablesIn,
} from './config-file.js';

function fileWith(content: string | Buffer): string {
  const dir = temporaryFolder(onTestFinished);
  writeFileSync(join(dir, 'node.env'), content);
  return join(dir, 'node.env');
}

const clean = '# n1\nA=n1=a:1\n\nB_FILE=my tokens\nC_DIR=~/data\nD=';

it.each([
  ['plain lines', clean],
  ['a byte order mark and CRLF', `\uFEFF${clean.replaceAll('\n', '\r\n')}`],
  ['UTF-16', Buffer.from(`\uFEFF${clean}`, 'utf16le')],
  ['shell syntax', ` export A = n1=a:1 # list\nB_FILE="my tokens"\nC_DIR='~/data' \nD=""`],
])('reads a file with %s, and finds paths beside it', (_, content) => {
  const file = fileWith(content);
  const B_FILE = join(file, '..', 'my tokens');
  expect(variablesIn(file)).toEqual({ A: 'n1=a:1', B_FILE, C_DIR: '~/data', D: '' });
});

it.each([
  ['A=1\nQUORATE_TOKENS_FILE: tokens', /line 2: must be NAME=value$/],
  ['NODE_OPTIONS=--trace-gc', /NODE_OPTIONS only from the environment/],
  ['', /has no settings/],
])('refuses the file %j, and names the cause', (content, cause) => {
  expect(() => variablesIn(fileWith(content))).toThrow(cause);
});

it.each([
  ['--config a restore b', 'a', 'restore b'],
  ['restore --config=a -- b', 'a', 'restore -- b'],
  ['restore -- --config=a', null, 'restore -- --config=a'],
  ['--config', null, '--config'],
])('the arguments "%s" name the file %s', (line, file, rest) => {
  expect(splitConfigOption(line.split(' '))).toEqual({ file, args: rest.split(' ') });
});

it.each([
  ['HTTP_PORT=1', /^HTTP_PORT is not a setting.* mean HTTP_SERVER_PORT\?$/],
  ['ALLOWED_HOSTS=a', /^ALLOWED_HOSTS is not a setting.* mean QUORATE_ALLOWED_HOSTS\?$/],
  ['log_level=warn', /mean LOG_LEVEL\?$/],
  ['HTTP_HOTS=a', /mean HTTP_HOST\?$/],
  ['TZ=UTC', /^TZ is not a setting and has no effect\.$/],
  ['LOG_LEVEL=warn\nLOG_LEVEL=info', /line 2: LOG_LEVEL is set more than once/],
])('warns about the line without effect in %j', (content, warning) => {
  const { warnings } = readNodeConfig(fileWith(content), {}, false);
  expect(warnings).toEqual([expect.stringMatching(warning)]);
});

it('warns about a shortened name in the environment, unless its setting is set too', () => {
  const warningsOf = (env: NodeJS.ProcessEnv) => readNodeConfig(null, env, false).warnings;
  const env = { HTTP_PORT: '1', ALLOWED_HOSTS: 'a', HOST: 'a', TZ: 'UTC' };
  expect(warningsOf(env).map((text) => text.split(' ')[0])).toEqual(['HTTP_PORT', 'ALLOWED_HOSTS']);
  expect(warningsOf({ ...env, HTTP_SERVER_PORT: '2', QUORATE_ALLOWED_HOSTS: 'a' })).toEqual([]);
});

it('says that --config names a folder', () => {
  expect(() => readNodeConfig(import.meta.dirname, {}, false)).toThrow('is a folder');
});

it.each([
  ['RAFT_VOLUME_DIR=/srv/c#/data', /line 1: the path of RAFT_VOLUME_DIR has a #/],
  ['RAFT_VOLUME_DIR=/srv/node #1', /has a #, which starts a comment/],
  ['QUORATE_TOKENS_FILE=team #a/tokens', /has a #, which starts a comment/],
  ['RAFT_VOLUME_DIR=“/srv/my data”', /line 1: RAFT_VOLUME_DIR has curly quotes/],
  ['RAFT_VOLUME_DIR=‘data’ # n1', /curly quotes/],
  ['# n1\nRAFT_INITIAL_MEMBERS="n1=a:1","n2=b:1"', /line 2: RAFT_INITIAL_MEMBERS has text after/],
  ['RAFT_NODE_ID="n1" QUORATE_TOKENS_FILE="tokens"', /text after its closing quote/],
  ['RAFT_VOLUME_DIR="my data"/n1', /text after its closing quote.*own line\.$/],
  ['RAFT_VOLUME_DIR="data', /no closing quote/],
  ['RAFT_VOLUME_DIR=data QUORATE_TOKENS_FILE=tokens', /another setting follows/],
  ['RAFT_VOLUME_DIR=data;QUORATE_TOKENS_FILE=tokens', /another setting follows/],
  ['RAFT_VOLUME_DIR=dataQUORATE_TOKENS_FILE=tokens', /another setting follows/],
])('rejects %j, which would not be read as it was meant', (content, error) => {
  expect(() => readNodeConfig(fileWith(content), {}, false)).toThrow(error);
});

it('a backslash is literal, also in double quotes', () => {
  expect(variablesIn(fileWith(String.raw`A="data\n1\"`))).toEqual({ A: 'data\\n1\\' });
});

function createVolume(dir: string): void {
  mkdirSync(dir, { recursive: true });
  writeFileSync(join(dir, 'identity.json'), '');
}

it.each([
  ['QUORATE_TOKEN_FILE', 'QUORATE_TOKENS_FILE'],
  ['QUORATE_TOKENS', 'QUORATE_TOKENS_FILE'],
  ['QUORATE_TOKENS_PATH', 'QUORATE_TOKENS_FILE'],
  ['QUORAT_TOKENS_FILE', 'QUORATE_TOKENS_FILE'],
  ['RAFT_TOKENS_FILE', 'QUORATE_TOKENS_FILE'],
  ['TOKENS_FILE', 'QUORATE_TOKENS_FILE'],
  ['quorate_tokens_file', 'QUORATE_TOKENS_FILE'],
  ['QUORATE_TLS_CERT', 'QUORATE_TLS_CERT_FILE'],
  ['RAFT_ALLOWED_PEERS', 'RAFT_TLS_ALLOWED_PEERS'],
])('%s is rejected as a near miss of %s, except by a supervised node', (name, setting) => {
  const error = `"${name}" is not a setting, and ${setting} is not set. Rename it`;
  expect(() => readNodeConfig(null, { [name]: 'a' }, false)).toThrow(error);
  expect(() => readNodeConfig(fileWith(`${name}=a`), {}, false)).toThrow(error);
  expect(
    readNodeConfig(null, { [name]: 'a', QUORATE_SUPERVISED: 'on', RAFT_VOLUME_DIR: 'a' }, false).id,
  ).toBe('n1');
});

it.each([
  { QUORATE_TOKEN: 'a' },
  { QUORATE_TOKEN_2: 'a' },
  { QUORATE_BUILD_NUMBER: '7' },
  { QUORATE_DIR: 'a', QUORATE_LOG_FILE: 'a' },
  { SSL_CERT_FILE: 'a', TOKEN_FILE: 'a', DATA_DIR: 'a' },
  { QUORATE_TOKEN_FILE: 'a', QUORATE_TOKENS_FILE: 'b' },
])('%j does not stop a node with RAFT_VOLUME_DIR', (env) => {
  expect(readNodeConfig(null, { ...env, RAFT_VOLUME_DIR: 'a' }, false).id).toBe('n1');
});

function enterEmptyDirectory(): void {
  const [dir, before] = [temporaryFolder(onTestFinished), process.cwd()];
  onTestFinished(() => process.chdir(before));
  process.chdir(dir);
}

it('a path without a prefix stops a node that would create its default directory', () => {
  enterEmptyDirectory();
  expect(() => readNodeConfig(null, { VOLUME_DIR: 'a' }, false)).toThrow('volume: VOLUME_DIR.');
  expect(() => readNodeConfig(fileWith('DATA_DIR=a'), {}, false)).toThrow('volume: DATA_DIR.');
});

it.each([
  [[], ['.quorate/n1'], '.quorate/n1'],
  [['.quorate/n1'], ['.quorate-state/n1'], '.quorate/n1'],
  [['.quorate-state/n1'], ['.quorate/n1'], '.quorate-state/n1'],
  [['.quorate/n2'], ['.quorate-state/n1'], '.quorate-state/n1'],
])(
  'with the volumes %j and the empty directories %j, an offline command uses %s',
  (volumes, empty, dir) => {
    enterEmptyDirectory();
    for (const volume of volumes) createVolume(volume);
    for (const each of empty) mkdirSync(each, { recursive: true });
    // An application has empty variables from a template, and may use a server's names for itself.
    const env = { RAFT_NODE_ID: '', RAFT_HOST: '', HTTP_HOST: '0.0.0.0' };
    expect(readOfflineConfig(null, env, false).volumeDir).toBe(dir);
  },
);

it.each([[[]], [['.quorate-state']], [['.quorate/n2', '.quorate-state/n2']]])(
  'with only the directories %j, an offline command asks for RAFT_VOLUME_DIR',
  (dirs) => {
    enterEmptyDirectory();
    for (const dir of dirs) mkdirSync(dir, { recursive: true });
    expect(() => readOfflineConfig(null, {}, false)).toThrow('Set RAFT_VOLUME_DIR');
  },
);

it('an offline command asks for RAFT_VOLUME_DIR if both default directories hold a volume', () => {
  enterEmptyDirectory();
  for (const dir of ['.quorate/n1', '.quorate-state/n1']) createVolume(dir);
  expect(() => readOfflineConfig(null, {}, false)).toThrow('Choose one with RAFT_VOLUME_DIR');
  expect(readOfflineConfig(null, { RAFT_VOLUME_DIR: 'a' }, false).volumeDir).toBe('a');
  expect(readOfflineConfig(fileWith('RAFT_NODE_ID=n1'), {}, false).volumeDir).toBe('.quorate/n1');
});

it.each(['"c#/data"', 'data # see c#/docs', 'data #comment', '"data"#comment', 'node’s/data'])(
  'does not warn about the path %s',
  (path) => {
    expect(readNodeConfig(fileWith(`RAFT_VOLUME_DIR=${path}`), {}, false).warnings).toEqual([]);
  },
);

it('names curly quotes as the cause of an invalid value', () => {
  expect(() => readNodeConfig(fileWith('RAFT_NODE_ID=“n1”'), {}, false)).toThrow('curly quotes');
});
