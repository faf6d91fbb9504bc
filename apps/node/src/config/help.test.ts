import { expect, it } from 'vitest';
import { help } from './help.js';

it('the help lists the variables with their defaults', () => {
  expect(help()).toMatch(/HTTP_SERVER_PORT .*8000/);
  expect(help()).toMatch(/RAFT_ELECTION_MS .*500-1000/);
  expect(help()).toMatch(/RAFT_LEASE_READS .*off/);
  expect(help()).toMatch(/RAFT_AUTOPILOT .*off/);
  expect(help()).toMatch(/QUORATE_ALLOWED_HOSTS /);
});
