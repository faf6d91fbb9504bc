import { createServer } from 'node:net';
import { once } from 'node:events';
import { RaftError, StorageError } from '@quorate/raft';
import { readConfig } from '@quorate/settings';
import { listenOnFreePort } from '@quorate/test-kit';
import { expect, it } from 'vitest';
import { describeStartFailure } from './failures.js';

/** The error of the system when a server cannot listen there. */
async function listenError(port: number, host: string): Promise<Error> {
  const [error] = (await once(createServer().listen(port, host), 'error')) as [Error];
  return error;
}

it('the message for a port in use names the port and its variable', async () => {
  const server = createServer();
  const port = await listenOnFreePort(server);
  const error = await listenError(port, '127.0.0.1');
  server.close();

  const http = readConfig({ HTTP_SERVER_PORT: String(port) }, false);
  expect(describeStartFailure(error, http)).toMatch(
    new RegExp(`^HTTP_SERVER_PORT=${port}: port ${port} of 127.0.0.1 is in use`),
  );
  const raft = readConfig({ RAFT_SERVER_PORT: String(port) }, false);
  const wrapped = new RaftError('invalid-argument', 'cannot listen', {
    outcome: 'not-applied',
    retryable: false,
    cause: error,
  });
  expect(describeStartFailure(wrapped, raft)).toContain(`RAFT_SERVER_PORT=${port}`);
});

it.each([
  ['n1=127.0.0.1:9000,n2=127.0.0.1:9001', true],
  ['n1=127.0.0.1:9000', false],
  [undefined, false],
])('with the members %s, the message for a port in use names RAFT_NODE_ID: %s', (list, names) => {
  const error = Object.assign(new Error('listen'), { code: 'EADDRINUSE', port: 9000 });
  const message = describeStartFailure(error, readConfig({ RAFT_INITIAL_MEMBERS: list }, false));
  expect(message.includes('RAFT_NODE_ID')).toBe(names);
});

it('the message for an address of another machine names the variable of the host', async () => {
  const error = await listenError(8000, '192.0.2.1');
  const config = readConfig({ HTTP_HOST: '192.0.2.1' }, false);
  expect(describeStartFailure(error, config)).toContain("HTTP_HOST='192.0.2.1'");
});

it('the message for a storage error names the volume and its variable', () => {
  const config = readConfig({ RAFT_VOLUME_DIR: '/data/n1' }, false);
  const error = new StorageError('in-use', 'another process holds the lock file.');
  expect(describeStartFailure(error, config)).toBe(
    "RAFT_VOLUME_DIR='/data/n1': another process holds the lock file.",
  );
});

it('the message for a volume without permission says what to do', () => {
  const denied = Object.assign(new Error('permission denied'), { code: 'EACCES' });
  const error = new StorageError('failed', 'cannot open volume', denied);
  expect(describeStartFailure(error, readConfig({}, false))).toMatch(/Give this user write access/);
});
