import { expect, onTestFinished, test, vi } from 'vitest';
import type { Status } from '../fleet/node-client.js';
import type { NodeProcess } from '../fleet/node-process.js';
import { readyText } from './ready-text.js';

test('the start-up output names the leader, and the URL of each node', () => {
  const nodes = [
    { id: 'n1', state: 'running', client: { url: 'http://localhost:8000' } },
    { id: 'n2', state: 'running', client: { url: 'http://localhost:8001' } },
  ] as NodeProcess[];
  const status = {
    id: 'n1',
    leader: { id: 'n2' },
    members: [{ id: 'n1' }, { id: 'n2' }],
  } as Status;
  const dashboardUrl = 'http://localhost:8080';
  const text = readyText({ nodes, status, dashboardUrl, needsToken: false });
  expect(text.replaceAll(/ +/g, ' ').split('\n').slice(1, 9)).toEqual([
    'The cluster has a leader: n2.',
    '',
    ' Dashboard http://localhost:8080',
    ' Playground http://localhost:8080/playground/',
    ' Raft lab http://localhost:8080/playground/?lab',
    ' REST API http://localhost:8000/docs',
    ' Node n1 http://localhost:8000',
    ' Node n2 http://localhost:8001',
  ]);
});

test("the start-up output links to a running node's API docs, unless only the dashboard's port is open", () => {
  const nodes = [
    { id: 'n1', state: 'paused', client: { url: 'http://localhost:8000' } },
    { id: 'n2', state: 'running', client: { url: 'http://localhost:8001' } },
  ] as NodeProcess[];
  const status = { id: 'n2', members: [{ id: 'n1' }, { id: 'n2' }] } as Status;
  const cluster = { nodes, status, dashboardUrl: '', needsToken: false };
  expect(readyText(cluster)).toMatch(/REST API +http:\/\/localhost:8001\/docs\n/);
  expect(readyText({ ...cluster, isProxied: true })).not.toContain('/docs');
});

test('on Windows, the start-up output has commands for PowerShell', () => {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  onTestFinished(() => platform.mockRestore());
  const status = { id: 'n1' } as Status;
  const text = readyText({ nodes: [], status, dashboardUrl: '', needsToken: true });
  expect(text).toContain('curl.exe -H "Authorization: Bearer $env:QUORATE_TOKEN" -X PUT');
  expect(text).not.toContain('curl ');
});
