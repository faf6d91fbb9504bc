import { expect, onTestFinished, test, vi } from 'vitest';
import { request, visit } from '../../test/sample-runs.js';
import type { Action } from '../protocol.js';
import { freeSlot, loadOwnRun, saveOwnRun } from './own-run.js';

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

const running = { speed: 0.2, isPaused: false };
const paused = { speed: 10, isPaused: true };
const kill = request(null, 'POST /api/nodes/n1/kill');
const write: Action = {
  type: 'request',
  request: { node: 'n2', method: 'PUT', path: '/kv/a', headers: {}, body: Uint8Array.of(0, 255) },
};

test('a saved run returns with its actions, its time and its speed', async () => {
  stubStorage();
  const moment = visit(kill, write);
  saveOwnRun('own', moment, running);
  expect(await loadOwnRun('own')).toEqual({ link: { type: 'exact', moment }, pace: running });
});

test("a continued link is kept beside the visitor's own run, each with its speed", async () => {
  stubStorage();
  saveOwnRun('own', visit(kill), paused);
  saveOwnRun(1, visit(write), running);
  expect([await loadOwnRun('own'), await loadOwnRun(1)]).toEqual([
    { link: { type: 'exact', moment: visit(kill) }, pace: paused },
    { link: { type: 'exact', moment: visit(write) }, pace: running },
  ]);
});

test('each changed link gets its own slot, beside the one that 0.18 has stored', async () => {
  const stored = '{"version":"13","seed":7,"fault":null,"actions":[],"until":3000}';
  stubStorage().set('quorate.playground.continued.run', stored);
  const slot = freeSlot();
  saveOwnRun(slot, visit(kill), paused);
  expect(await loadOwnRun(1)).toMatchObject({ link: { moment: { seed: 7 } } });
  expect(await loadOwnRun(slot)).toMatchObject({ link: { moment: visit(kill) } });
  expect(freeSlot()).not.toBe(slot);
});

test('the slot of a copy names no run in another tab that has a copy too', async () => {
  stubStorage();
  const slot = freeSlot();
  stubStorage();
  saveOwnRun(freeSlot(), visit(kill), paused);
  expect(await loadOwnRun(slot)).toBeNull();
});

test.each([
  ['0', { speed: 0.2, isPaused: true }],
  ['10', { speed: 10, isPaused: false }],
])('a run that 0.17 has saved with the speed %s opens', async (speed, pace) => {
  const items = stubStorage();
  items.set(
    runKey,
    '{"version":"13","seed":7,"fault":null,"actions":[{"type":"request","request":{"node":null,"method":"POST","path":"/api/nodes/n1/kill","headers":{},"body":null},"at":2000}],"until":3000}',
  );
  items.set('quorate.playground.speed', speed);
  const moment = { seed: 7, until: 3000, actions: [{ ...kill, at: 2000 }] };
  expect(await loadOwnRun('own')).toMatchObject({ link: { moment }, pace });
});

test('a run that has long been idle returns two minutes after its last action', async () => {
  stubStorage();
  saveOwnRun('own', { ...visit(kill), until: 36_000_000 }, running);
  expect((await loadOwnRun('own'))?.link).toMatchObject({ moment: { until: 121_000 } });
});

test.each([
  ['other-version', '{"version":"1","seed":1,"fault":null,"actions":[],"until":1000}'],
  ['damaged', '{"version":'],
])('a saved run is checked like a link: %s', async (type, json) => {
  const items = stubStorage();
  saveOwnRun('own', visit(), paused);
  items.set(runKey, json);
  expect((await loadOwnRun('own'))?.link.type).toBe(type);
});

test('a run that does not fit stays in the page, and leaves no older run for a reload', async () => {
  const items = stubStorage(100);
  saveOwnRun('own', visit(), paused);
  expect(items.has(runKey)).toBe(true);
  saveOwnRun('own', visit(kill, write), paused);
  expect(items.has(runKey)).toBe(false);
  expect((await loadOwnRun('own'))?.link).toMatchObject({ moment: visit(kill, write) });
});
