import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import config from '../playwright.config.js';
import { check, editor, replaceCode, verdict } from '../support/pages/lab.js';
import { button } from '../support/pages/lessons.js';
import { expect, test } from '../support/test.js';

// These tests use the playground as the supervisor serves it: on the origin of a real cluster, with its headers.

const { launchOptions } = config.use ?? {};
// A small heap, so that filling it does not disturb the machine.
const args = [...(launchOptions?.args ?? []), '--js-flags=--max-old-space-size=200'];
test.use({ launchOptions: { ...launchOptions, args } });

test.beforeEach(({ page, shared }) => page.goto(`${shared.url}/playground/?lab=persist`));

/** Code that runs each attempt, and replaces the worker's report by a list of those that have succeeded. */
const attempting = (attempts: Record<string, string>) => `
  const attempts = [${Object.entries(attempts)
    .map(([name, code]) => `(async () => { await (${code}); return '${name}'; })().catch(() => [])`)
    .join()}];
  const { postMessage } = MessagePort.prototype;
  MessagePort.prototype.postMessage = async function () {
    const message = 'Succeeded: <b>' + (await Promise.all(attempts)).flat() + '</b>';
    postMessage.call(this, JSON.stringify({ verdict: 'error', runs: 0, problem: { message } }));
  };`;

test('code reaches no server, and none of the page’s storage', async ({ page, shared }) => {
  let connections = 0;
  const server = createServer((_request, response) => {
    response.writeHead(200, {
      'access-control-allow-origin': '*',
      'content-type': 'text/javascript',
    });
    response.end();
  });
  server.on('connection', () => connections++).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const opened = (target: string, event = 'onopen') =>
    `new Promise((resolve, reject) => Object.assign(${target}, { ${event}: resolve, onerror: reject }))`;
  const nested = `new Blob(['fetch("${url}").then(() => true, () => false).then(postMessage)'])`;
  try {
    await check(
      page,
      attempting({
        arithmetic: '1 + 1',
        cluster: `fetch('${shared.url}/api/processes', { mode: 'no-cors' })`,
        fetch: `fetch('${url}')`,
        request: `(() => { const r = new XMLHttpRequest(); r.open('GET', '${url}', false); r.send(); })()`,
        socket: opened(`new WebSocket('${url.replace('http', 'ws')}')`),
        events: opened(`new EventSource('${url}')`),
        importScripts: `importScripts('${url}')`,
        import: `import('${url}')`,
        worker: `${opened(`new Worker(URL.createObjectURL(${nested}))`, 'onmessage')}.then(({ data }) => data || Promise.reject())`,
        localStorage: 'localStorage.length',
        indexedDB: opened(`indexedDB.open('any')`, 'onsuccess'),
        caches: 'caches.keys()',
        files: 'navigator.storage.getDirectory()',
        origin: `origin === 'null' && Promise.reject()`,
      }),
    );
    await expect(verdict(page)).toContainText('Succeeded: <b>arithmetic</b>');
    expect(connections).toBe(0);
  } finally {
    server.closeAllConnections();
    server.close();
  }
});

test('code that never ends can be cancelled, and is stopped otherwise', async ({ page }) => {
  await replaceCode(editor(page), 'const f = (n) => n && f(n - 1) + f(n - 1); f(99);');
  await button(page, 'Check').click();
  await expect(page.locator('iframe')).toHaveCount(1);
  await button(page, 'Cancel').click();
  await expect(page.locator('iframe')).toHaveCount(0);
  await expect(verdict(page)).toBeHidden();
  await check(page);
  await expect(verdict(page)).toContainText('did not return within 10 seconds');
  await expect(page.locator('iframe')).toHaveCount(0);
});

test('the page survives code that fills its memory, shows a message, and keeps the code', async ({
  page,
}) => {
  // Playwright takes the end of the frame's process for a crash of its page, and gives that page up. So the lab runs in a
  // second window, which this one reads.
  const opened = page.waitForEvent('popup');
  const labWindow = await page.evaluateHandle(() => window.open(location.href));
  const lab = await opened;
  await replaceCode(editor(lab), 'const kept = []; for (;;) kept.push(new Array(1e6).fill(0.5));');
  await Promise.all([lab.waitForEvent('crash'), button(lab, 'Check').dispatchEvent('click')]);
  await expect
    .poll(() => labWindow.evaluate((other) => other?.document.body.innerText))
    .toContain('It may have an infinite loop, or have run out of memory.');
  await page.reload();
  await expect(editor(page)).toContainText('kept.push');
  await expect(page.locator('iframe')).toHaveCount(0);
  await check(page, 'const persist = () => ({})');
  await expect(verdict(page)).toContainText('Unsafe');
});

test('the command palette opens the lab from the dashboard and from the playground', async ({
  page,
  shared,
}) => {
  for (const path of ['/', '/playground/']) {
    await page.goto(shared.url + path);
    await page.getByRole('button', { name: 'Search all actions' }).click();
    await page.getByRole('combobox', { name: 'Search all actions' }).fill('lab');
    await page.keyboard.press('Enter');
    await expect(editor(page)).toContainText('grantVote');
  }
});
