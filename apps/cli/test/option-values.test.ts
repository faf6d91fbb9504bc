import { expect, it } from 'vitest';
import { checkHosts, urlsIn } from '../src/option-values.js';

// These tests only parse: a command that accepted such an address would contact another machine.

it.each(['31000', '"31000"', 'http://31000', '31000/', 'localhost:8000,31000'])(
  'the port without a host in %s is rejected, and is not read as an IPv4 address',
  (list) => expect(() => checkHosts(urlsIn(list))).toThrow('localhost:31000'),
);

it.each(['0:8000', '127.1', '2130706433', '1n'])('the numeric host in %s is accepted', (host) => {
  expect(() => checkHosts(urlsIn(host))).not.toThrow();
});
