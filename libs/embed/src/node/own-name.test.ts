import dns from 'node:dns/promises';
import { isIP } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { readConfig } from '@quorate/settings';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Log } from '../log/log.js';
import { checkOwnName } from './own-name.js';

const names: Record<string, string[]> = {
  'four.example': ['192.0.2.1'],
  'six.example': ['2001:db8::1'],
  'both.example': ['2001:db8::1', '192.0.2.1'],
};

async function warningsOf(variables: Record<string, string>): Promise<string[]> {
  const resolve = (host: string) =>
    Promise.resolve((names[host] ?? [host]).map((address) => ({ address, family: isIP(address) })));
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation(resolve as never);
  onTestFinished(() => lookup.mockRestore());
  const warnings: string[] = [];
  const config = readConfig({ QUORATE_INSECURE: 'on', ...variables }, false);
  const log = { warn: (text: string) => void warnings.push(text) };
  checkOwnName(config, config.http, { log: log as Log, ended: new AbortController().signal });
  await setImmediate();
  return warnings;
}

it.each([
  ['0.0.0.0', 'six.example', '::'],
  ['0.0.0.0', '2001:db8::1', '::'],
  ['192.0.2.1', 'six.example', '::'],
  ['127.0.0.1', 'four.example', '0.0.0.0'],
])(
  'a node that listens on %s and advertises %s advises %s',
  async (RAFT_HOST, RAFT_ADVERTISE_HOST, advised) => {
    expect(await warningsOf({ RAFT_HOST, RAFT_ADVERTISE_HOST })).toEqual([
      expect.stringContaining(`set RAFT_HOST=${advised} `),
    ]);
  },
);

it.each([
  ['::', 'six.example'],
  ['::', 'four.example'],
  ['0.0.0.0', 'both.example'],
  ['192.0.2.1', 'both.example'],
  ['192.0.2.1', '192.0.2.2'],
])(
  'a node that listens on %s and advertises %s does not warn',
  async (RAFT_HOST, RAFT_ADVERTISE_HOST) => {
    expect(await warningsOf({ RAFT_HOST, RAFT_ADVERTISE_HOST })).toEqual([]);
  },
);

it('the HTTP host is checked too, unless it may be that of a reverse proxy', async () => {
  const HTTP_ADVERTISE_HOST = 'six.example';
  expect(await warningsOf({ HTTP_HOST: '127.0.0.1', HTTP_ADVERTISE_HOST })).toEqual([]);
  expect(await warningsOf({ HTTP_HOST: '0.0.0.0', HTTP_ADVERTISE_HOST })).toEqual([
    expect.stringContaining('set HTTP_HOST=:: '),
  ]);
});
