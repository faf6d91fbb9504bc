import { expect, test } from 'vitest';
import type { Status } from '../fleet/node-client.js';
import { readyText } from './ready-text.js';

test('the start-up output has the URL of the lab', () => {
  const leader = { id: 'n1' } as Status;
  const text = readyText({
    nodes: [],
    leader,
    dashboardUrl: 'http://localhost:8080',
    needsToken: false,
  });
  expect(text).toContain('http://localhost:8080/playground/?lab\n');
});
