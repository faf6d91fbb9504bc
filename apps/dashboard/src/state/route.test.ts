import { expect, test } from 'vitest';
import { href, pages, routeOf } from './route.js';

test.each(pages)('the address of %s leads to it', (page) => {
  expect(routeOf(href(page))).toEqual({ page, item: null, params: {} });
});

test('an address keeps item and parameters, whatever characters they contain', () => {
  const params = { t: '1700000000000', prefix: 'a/b&c=d #?' };
  expect(routeOf(href('nodes', 'n/1 ü', params))).toEqual({ page: 'nodes', item: 'n/1 ü', params });
});

test.each(['', '#', '#/'])('%j is the first page', (hash) => {
  expect(routeOf(hash)).toEqual({ page: 'cluster', item: null, params: {} });
});

test('an address without a page keeps the name that was asked for', () => {
  expect(routeOf('#/nope').missing).toBe('nope');
  expect(routeOf('#/constructor').missing).toBe('constructor');
});

test.each([
  ['#/overview?why=no-leader', '#/cluster?why=no-leader'],
  ['#/stage?t=5&entry=n1:42', '#/cluster?t=5&entry=n1:42'],
  ['#/chaos?link=n1%3En2&effect=cut', '#/cluster?link=n1%3En2&effect=cut'],
  ['#/members?add=node', '#/nodes?add=node'],
  ['#/membership', '#/nodes'],
])('the former address %s leads to %s', (former, present) => {
  expect(routeOf(former)).toEqual(routeOf(present));
});

test('an item that cannot be decoded is kept as it is', () => {
  expect(routeOf('#/nodes/%E0%A4%A').item).toBe('%E0%A4%A');
});

test('the address of the former Timeline page opens the lanes, at the same time', () => {
  expect(routeOf('#/timeline?t=5&from=1&to=9')).toEqual({
    page: 'cluster',
    item: null,
    params: { t: '5', from: '1', to: '9', lanes: 'open' },
  });
});
