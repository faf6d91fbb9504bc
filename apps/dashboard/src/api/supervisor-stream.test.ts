import { createServer } from 'node:http';
import type { ProcessList, SupervisorInfo, SupervisorToClient } from '@quorate/contract';
import { eventually, listenOnFreePort } from '@quorate/test-kit';
import { Server } from 'socket.io';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { version } from '../../../../package.json';
import { listenToSupervisor, type SupervisorSkew } from './supervisor-stream.js';

const info: SupervisorInfo = { pid: 1, version, startedAt: 0, dataDir: '/data', maxNodes: 9 };

let supervisor: Server<Record<string, never>, SupervisorToClient>;
let stop: () => void;
let skews: (SupervisorSkew | null)[];
let lists: ProcessList[];

beforeEach(async () => {
  const http = createServer((_request, response) => response.end());
  supervisor = new Server(http, { transports: ['websocket'] });
  const port = await listenOnFreePort(http);
  skews = [];
  lists = [];
  const connected = new Promise((open) => supervisor.once('connection', open));
  stop = listenToSupervisor(`http://127.0.0.1:${port}`, {
    onLink: () => undefined,
    onPast: () => undefined,
    onInfo: () => undefined,
    onProcesses: (list) => lists.push(list),
    onSkew: (skew) => skews.push(skew),
  });
  await connected;
});

afterEach(async () => {
  stop();
  await supervisor.close();
});

test('only a supervisor with another version is reported', async () => {
  supervisor.emit('supervisor', info);
  supervisor.emit('supervisor', { ...info, version: '9.9.9' });
  const other = { kind: 'version', supervisor: '9.9.9', page: version };
  await eventually(() => expect(skews).toEqual([null, other]));
});

test('an unreadable message of the supervisor is reported and ignored', async () => {
  supervisor.emit('supervisor', {} as SupervisorInfo);
  supervisor.emit('processes', {} as ProcessList);
  supervisor.emit('processes', { processes: [] });
  await eventually(() => expect(lists).toEqual([{ processes: [] }]));
  expect(skews).toEqual([{ kind: 'unreadable' }, { kind: 'unreadable' }]);
});
