// `npx playwright test` runs the quick tests and the journeys. `--project` selects the others.
import e2e from './e2e/playwright.config.ts';

export default {
  ...e2e,
  globalSetup: './tools/lib/first-build.mjs',
  outputDir: 'e2e/test-results',
  projects: e2e.projects.map((project) => ({
    ...project,
    testDir: `e2e/${project.testDir}`,
    default: ['quick', 'journeys'].includes(project.name),
  })),
};
