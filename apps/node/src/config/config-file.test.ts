import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { readNodeConfig, splitConfigOption, variablesIn } from './config-file.js';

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
  ['TOKENS_FILE=t', /^TOKENS_FILE is not a setting.* mean QUORATE_TOKENS_FILE\?$/],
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
  const env = { HTTP_PORT: '1', TOKENS_FILE: 't', HOST: 'a', TZ: 'UTC' };
  expect(warningsOf(env).map((text) => text.split(' ')[0])).toEqual(['HTTP_PORT', 'TOKENS_FILE']);
  expect(warningsOf({ ...env, HTTP_SERVER_PORT: '2', QUORATE_TOKENS_FILE: 't' })).toEqual([]);
});

it('says that --config names a folder', () => {
  expect(() => readNodeConfig(import.meta.dirname, {}, false)).toThrow('is a folder');
});

it.each([
  ['RAFT_VOLUME_DIR=/srv/c#/data', /line 1: # starts a comment.*RAFT_VOLUME_DIR/],
  ['RAFT_VOLUME_DIR=/srv/node #1', /# starts a comment/],
  ['QUORATE_TOKENS_FILE=team #a/tokens', /# starts a comment/],
  ['RAFT_VOLUME_DIR=“/srv/my data”', /line 1: RAFT_VOLUME_DIR has curly quotes/],
  ['RAFT_VOLUME_DIR=‘data’ # n1', /curly quotes/],
])('warns that the path in %j is not read as it was meant', (content, warning) => {
  const { warnings } = readNodeConfig(fileWith(content), {}, false);
  expect(warnings).toEqual([expect.stringMatching(warning)]);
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
