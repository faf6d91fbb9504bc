import type { NodeProcess } from '@quorate/contract';
import { expect, test } from 'vitest';
import { NodeRoutes, reachableUrl } from './node-routes.js';

const page = { origin: 'http://localhost:9000', hostname: 'localhost', pathname: '/' };
const node = { id: 'n1', url: 'http://localhost:8000' };
const list = { processes: [{ id: 'n1' } as NodeProcess] };

test('a page reaches the nodes directly if its supervisor has no proxy', () => {
  const routes = new NodeRoutes(page);
  routes.supervisorIs({});
  routes.listed(list);
  expect(routes.addressOf(node, 0)?.url).toBe('http://localhost:8000');
});

test('a page reaches listed nodes through the supervisor, even if they accept its origin', () => {
  const routes = new NodeRoutes(page);
  routes.supervisorIs({ origins: [page.origin] });
  routes.listed(list);
  expect(routes.addressOf(node, 0)?.url).toBe('http://localhost:9000/nodes/n1');
  routes.listed({ processes: [], elsewhere: [{ ...node, id: 'n2' }] });
  expect(routes.addressOf({ ...node, id: 'n2' }, 0)?.url).toBe('http://localhost:9000/nodes/n2');
});

test('a page reaches a member that was joined by hand through the supervisor', () => {
  const routes = new NodeRoutes(page);
  routes.supervisorIs({ origins: [] });
  routes.listed({ processes: [], joined: [node] });
  expect(routes.addressOf(node, 0)?.url).toBe('http://localhost:9000/nodes/n1');
});

test('a new member gets no request at its own address while the supervisor may still list it', () => {
  const routes = new NodeRoutes(page);
  routes.supervisorIs({ origins: [] });
  routes.shown([node], 0);
  expect(routes.addressOf(node, 2_999)).toBeNull();
  expect(routes.addressOf(node, 3_000)).toEqual(node);
});

test('behind a reverse proxy, the addresses begin with the folder of the page', () => {
  const origin = 'https://ops.example';
  const routes = new NodeRoutes({ origin, hostname: 'ops.example', pathname: '/quorate/' });
  routes.supervisorIs({ origins: ['http://localhost:8080'] });
  routes.listed(list);
  expect(routes.folder).toBe('https://ops.example/quorate');
  expect(routes.addressOf(node, 0)?.url).toBe('https://ops.example/quorate/nodes/n1');
});

test('a node that calls itself localhost is on the machine that the page came from', () => {
  expect(reachableUrl('http://127.0.0.1:8000', 'localhost')).toBe('http://localhost:8000');
  expect(reachableUrl('http://localhost:8000/', 'box.lan')).toBe('http://box.lan:8000');
  expect(reachableUrl('http://[::1]:8000', '127.0.0.1')).toBe('http://127.0.0.1:8000');
  expect(reachableUrl('http://10.0.0.7:8000', 'localhost')).toBe('http://10.0.0.7:8000');
});
