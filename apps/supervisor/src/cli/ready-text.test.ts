import { expect, onTestFinished, test, vi } from 'vitest';
import type { Status } from '../fleet/node-client.js';
import { readyText } from './ready-text.js';

test('the start-up output has the URL of the lab', () => {
  const status = { id: 'n1' } as Status;
  const text = readyText({
    nodes: [],
    status,
    dashboardUrl: 'http://localhost:8080',
    needsToken: false,
  });
  expect(text).toContain('http://localhost:8080/playground/?lab\n');
});

test('on Windows, the start-up output has commands for PowerShell', () => {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  onTestFinished(() => platform.mockRestore());
  const status = { id: 'n1' } as Status;
  const text = readyText({ nodes: [], status, dashboardUrl: '', needsToken: true });
  expect(text).toContain('curl.exe -H "Authorization: Bearer $env:QUORATE_TOKEN" -X PUT');
  expect(text).not.toContain('curl ');
});
