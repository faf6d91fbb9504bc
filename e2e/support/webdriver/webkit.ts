import { freePorts, Program, temporaryFolder } from '@quorate/test-kit';
import type { Launch } from './session.js';

/** WebKitGTK has no headless mode, so it gets a virtual display. Its MiniBrowser makes no requests of its own. */
export const webkit: Launch = async (atEnd) => {
  const [home, port] = [temporaryFolder(atEnd), await freePorts(1)];
  const env = {
    PATH: process.env.PATH,
    HOME: home,
    TMPDIR: home,
    LANG: 'en_US.UTF-8',
    WEBKIT_DISABLE_COMPOSITING_MODE: '1',
  };
  const args = ['--auto-servernum', 'dbus-run-session', 'WebKitWebDriver', `--port=${port}`];
  const driver = new Program('xvfb-run', args, { env, detached: true });
  atEnd(() => driver.stop());
  const url = `http://127.0.0.1:${port}`;
  await driver.until('the driver listens', () => fetch(`${url}/status`));

  async function post(path: string, body: object): Promise<unknown> {
    const response = await fetch(url + path, { method: 'POST', body: JSON.stringify(body) });
    if (!response.ok) throw driver.failure(`${path}: ${await response.text()}`);
    return ((await response.json()) as { value: unknown }).value;
  }

  const { sessionId } = (await post('/session', { capabilities: {} })) as { sessionId: string };
  const session = `/session/${sessionId}`;
  await post(`${session}/window/rect`, { width: 1280, height: 1000 });
  return {
    navigate: (to) => post(`${session}/url`, { url: to }),
    execute: (script) => post(`${session}/execute/sync`, { script, args: [] }),
    performActions: (actions) => post(`${session}/actions`, { actions }),
  };
};
