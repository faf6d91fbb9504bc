import { createRequire } from 'node:module';
import { type Page, test } from '@playwright/test';
import { Program, temporaryFolder } from '@quorate/test-kit';

export const supervisor = createRequire(import.meta.url).resolve('@quorate/supervisor');

/** The login link that a dashboard server with a token prints. */
export async function loginLinkOf(server: Program): Promise<string> {
  const printed = () => /(?<=localhost|127\.0\.0\.1):\d+\/login#\S+(?=\n)/.exec(server.output);
  const [rest] = await server.until('it prints its login link', printed);
  // A login belongs to one origin, and the tests use this host name.
  return `http://127.0.0.1${rest}`;
}

/** Opens a login link in another tab, so that the page sees only the requests of its test. */
export async function logIn(page: Page, link: string): Promise<void> {
  const tab = await page.context().newPage();
  await tab.goto(link);
  await tab.waitForURL(({ pathname }) => pathname.endsWith('/'));
  await tab.close();
}

/** For a file that does not use the shared cluster. Its programs and folders are removed after its last test. */
export function ownPrograms() {
  const ends: (() => Promise<unknown>)[] = [];
  test.afterAll(async () => {
    for (const end of ends.splice(0).reverse()) await end();
  });
  return {
    newFolder: () => temporaryFolder((remove) => ends.push(remove)),
    start: (args: readonly string[], env: NodeJS.ProcessEnv, cwd?: string): Program => {
      const program = Program.node(args, { env: { ...process.env, ...env }, cwd });
      ends.push(() => program.stop());
      return program;
    },
  };
}
