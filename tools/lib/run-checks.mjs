import { findBrowser } from './browser.mjs';
import { exclusively } from './exclusively.mjs';
import { install } from './install.mjs';
import { LeftoverWatch } from './leftovers.mjs';
import { runStages } from './stages.mjs';
import { say, ToolError } from './workspace.mjs';

/**
 * Installs missing dependencies and runs the stages. Removes processes and files that they leave behind.
 * Returns the exit code.
 */
export async function runChecks(stages, options = {}) {
  await exclusively(install);
  const { chromium, withoutBrowser } = await browserOrRemedy();
  const leftovers = new LeftoverWatch();
  try {
    const env = {
      ...leftovers.env,
      ...withoutCertificates(),
      CHROMIUM: chromium,
      NX_TUI: 'false',
      NX_DAEMON: 'false',
    };
    return await runStages(stages, { env, leftovers, withoutBrowser, ...options });
  } finally {
    leftovers.clear();
  }
}

async function browserOrRemedy() {
  try {
    const chromium = await findBrowser();
    say(`Browser for the tests: ${chromium}`);
    return { chromium, withoutBrowser: null };
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    say('There is no browser. All other tests run.');
    return { chromium: '', withoutBrowser: error.message };
  }
}

/**
 * Every process of Node.js reads the certificates of this variable when it starts, which can take longer than everything
 * else. The tests start hundreds of processes, and only `npm install` needs the certificates.
 */
function withoutCertificates() {
  const { NODE_EXTRA_CA_CERTS = '' } = process.env;
  return { NODE_EXTRA_CA_CERTS: '', QUORATE_NPM_CA_CERTS: NODE_EXTRA_CA_CERTS };
}
