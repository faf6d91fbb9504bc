import { execFileSync } from 'node:child_process';
import { repositoryFiles, root, userEnvironment } from '@quorate/test-kit';
import { expect, it, vi } from 'vitest';

// On a busy machine, Playwright needs more than a minute to compile all test files.
vi.setConfig({ testTimeout: 600_000 });

const env = { ...userEnvironment, TESTS: undefined, FORCE_COLOR: undefined, NO_COLOR: '1' };
const npx = (command: string) =>
  execFileSync('npx', command.split(' '), { cwd: root, env, encoding: 'utf8' });

it("`npx vitest` in the root collects each project's quick tests once, and no others", () => {
  const quick = repositoryFiles().filter((file) => /(?<!\.slow|\.long)\.test\.ts$/.test(file));
  const listed = npx('vitest list --filesOnly').match(/(?<=\] ).*/g);
  expect(listed?.sort()).toEqual(quick.sort());
});

it("`npx vitest` in the root runs named files with their projects' configurations, also slow ones", () => {
  const files = 'components/NodePage.test.ts examples/library/tour.slow.test.ts';
  expect(npx(`vitest run ${files}`)).toMatch(/Test Files +2 passed/);
});

it.each([
  ['', ['quick', 'journeys']],
  [' --config e2e', ['quick', 'journeys', 'long', 'desktop', 'phone']],
  [' --config e2e --project=screenshots', ['screenshots']],
])('`npx playwright test%s` runs only the projects %j', (options, projects) => {
  const listed = npx(`playwright test --list --reporter=list${options}`).match(/(?<=^ +\[)\w+/gm);
  expect([...new Set(listed)]).toEqual(projects);
});
