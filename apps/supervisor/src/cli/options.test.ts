import { resolve } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { readOptions } from './options.js';

// The shell may have a real token, which a failed comparison would print.
beforeEach(() => {
  vi.stubEnv('QUORATE_TOKEN', undefined);
  return () => vi.unstubAllEnvs();
});

it('returns the defaults without arguments', () => {
  expect(readOptions([])).toEqual({
    nodes: null,
    container: false,
    fresh: false,
    port: 8080,
    httpPort: null,
    raftPort: null,
    dataDir: resolve('.quorate'),
    connect: null,
    token: null,
    help: false,
  });
});

it('reads every option', () => {
  const line = '--nodes 5 --fresh --port 1 --http-port=2 --raft-port 3 --data-dir /d';
  expect(readOptions(line.split(' '))).toEqual({
    nodes: 5,
    container: false,
    fresh: true,
    port: 1,
    httpPort: 2,
    raftPort: 3,
    dataDir: '/d',
    connect: null,
    token: null,
    help: false,
  });
});

it('accepts the address of a node with and without a protocol', () => {
  for (const address of ['n1:8000', 'http://n1:8000']) {
    const { connect } = readOptions(['--connect', `${address}, https://n2`]);
    expect(connect?.map(String)).toEqual(['http://n1:8000/', 'https://n2/']);
  }
});

it.each([
  [['--nodes', '0'], '--nodes'],
  [['--nodes', '33'], '--nodes'],
  [['--nodes', '3.5'], '--nodes'],
  [['--port', '65536'], '--port'],
  [['--http-port', 'x'], '--http-port'],
  [['--raft-port', '-1'], '--raft-port'],
  [['--volumes', '3'], '--volumes'],
  [['three'], 'three'],
  [['--connect', 'http://'], '--connect'],
  [['--connect', '31000'], 'localhost:31000'],
  [['--connect', 'n1:8000;n2:8000'], 'commas'],
  [['--connect', 'n1:8000', '--fresh'], '--fresh'],
  [['--connect', 'n1:8000', '--container'], '--container'],
  [['--container', '--host', 'example'], '--host'],
])('refuses %j and names the wrong argument', (args, named) => {
  expect(() => readOptions(args)).toThrow(named);
});

it('rejects --host alone, which would expose the dashboard of a local cluster', () => {
  expect(readOptions(['--connect=n1:8000', '--host=0.0.0.0']).host).toBe('0.0.0.0');
  expect(() => readOptions(['--host=0.0.0.0'])).toThrow('only with --connect');
});

it('listens on all addresses and stores its data in /data with --container, unless options say otherwise', () => {
  const defaults = { host: '0.0.0.0', dataDir: resolve('/data') };
  expect(readOptions(['--container'])).toMatchObject(defaults);
  const chosen = { host: '::', dataDir: resolve('/d') };
  expect(readOptions(['--container', '--host=::', '--data-dir=/d'])).toMatchObject(chosen);
});
