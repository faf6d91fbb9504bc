import { readFileSync } from 'node:fs';
import { maxHeaderSize } from 'node:http';
import { expect, it } from 'vitest';
import * as contract from './index.js';

const page = readFileSync(new URL('../../../docs/reference/limits.md', import.meta.url), 'utf8');
const size = contract.sizeText;
const count = (limit: number) => limit.toLocaleString('en');

it.each([
  ['key', size(contract.maxKeyBytes)],
  ['value', size(contract.maxValueBytes)],
  ['TTL', `${contract.maxTtlMs / 86_400_000} days`],
  ['items in each of `if`, `then` and `else`', count(contract.maxTxnOperations)],
  ['keys and values of a transaction', size(contract.maxTxnBytes)],
  ['values that a transaction reads', size(contract.maxTxnReadBytes)],
  ['operations per batch', count(contract.maxBatchOperations)],
  ['body of a transaction or batch', size(contract.maxBatchBytes)],
  ['leases', count(contract.maxLeases)],
  ['keys per lease', count(contract.maxLeaseKeys)],
  ['locks that a lease holds or awaits', count(contract.maxLeaseLocks)],
  ['leases in one renewal', count(contract.maxRenewals)],
  ['lock value', size(contract.maxLockValueBytes)],
  ['waiters per lock', count(contract.maxLockWaiters)],
  ['holders and waiters of all locks', count(contract.maxLockRequests)],
  ['writes of a client session in one batch', count(contract.maxSessionWrites)],
  ['prefix limits set by operators', count(contract.maxPrefixLimits)],
  ['prefixes, keys and locks of a watch', count(contract.maxWatchNames)],
  [String.raw`request on a \[channel\]\S+`, size(contract.maxChannelRequestBytes)],
  ["URL and headers together, including a watch's", size(maxHeaderSize)],
])('the page of limits has the figure of the code in the row "%s"', (what, limit) => {
  expect(page).toMatch(new RegExp(`^\\| ${what} +\\| ${limit}[ ;]`, 'm'));
});
