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

test('an item that cannot be decoded is kept as it is', () => {
  expect(routeOf('#/nodes/%E0%A4%A').item).toBe('%E0%A4%A');
});
