import { expect, onTestFinished, test, vi } from 'vitest';
import { request, visit } from '../../test/sample-runs.js';
import type { Action } from '../protocol.js';
import { loadOwnRun, saveOwnRun } from './own-run.js';

const runKey = 'quorate.playground.run';

/** @returns the items of the tab's storage */
function stubStorage(maxLength = Infinity): Map<string, string> {
  const items = new Map<string, string>();
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    removeItem: (key: string) => items.delete(key),
    setItem(key: string, text: string) {
      if (text.length > maxLength) throw new DOMException('full', 'QuotaExceededError');
      items.set(key, text);
    },
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  return items;
}

const kill = request(null, 'POST /api/nodes/n1/kill');
const write: Action = {
  type: 'request',
  request: { node: 'n2', method: 'PUT', path: '/kv/a', headers: {}, body: Uint8Array.of(0, 255) },
};

test('a saved run returns with its actions, its time and its speed', async () => {
  stubStorage();
  const moment = visit(kill, write);
  saveOwnRun(moment, 0.2);
  expect(await loadOwnRun()).toEqual({ link: { type: 'exact', moment }, speed: 0.2 });
});

test('a run that has long been idle returns two minutes after its last action', async () => {
  stubStorage();
  saveOwnRun({ ...visit(kill), until: 36_000_000 }, 1);
  expect((await loadOwnRun())?.link).toMatchObject({ moment: { until: 121_000 } });
});

test.each([
  ['other-version', '{"version":"1","seed":1,"fault":null,"actions":[],"until":1000}'],
  ['damaged', '{"version":'],
])('a saved run is checked like a link: %s', async (type, json) => {
  const items = stubStorage();
  saveOwnRun(visit(), 0);
  items.set(runKey, json);
  expect((await loadOwnRun())?.link.type).toBe(type);
});

test('a run that does not fit stays in the page, and leaves no older run for a reload', async () => {
  const items = stubStorage(100);
  saveOwnRun(visit(), 0);
  expect(items.has(runKey)).toBe(true);
  saveOwnRun(visit(kill, write), 0);
  expect(items.has(runKey)).toBe(false);
  expect((await loadOwnRun())?.link).toMatchObject({ moment: visit(kill, write) });
});
