// `npx vitest` runs the quick tests of all projects. With a filter, it also runs the slow tests that match.
import { dirname, join } from 'node:path';
import { loadConfigFromFile } from 'vite';
import { parseCLI } from 'vitest/node';
import { root } from './tools/lib/workspace.mjs';
import { repositoryFiles } from './tools/test-kit/repository-files.mjs';

const { filter } = parseCLI(['vitest', ...process.argv.slice(2)], { allowUnknownOptions: true });
if (filter.length === 0) process.env.TESTS ??= 'quick';

/** Vitest does not nest projects, so this returns the inner projects of a configuration that has some. */
async function projectsOf(file) {
  const path = join(root, file);
  const { config } = await loadConfigFromFile({ command: 'serve', mode: 'test' }, path);
  return (config.test.projects ?? [config]).map((project) => ({
    ...project,
    root: dirname(path),
    extends: project.extends && path,
    test: {
      ...project.test,
      name: [dirname(file), project.test.name].join(' ').trim(),
      // The projects of a group must have the same number of workers.
      sequence: { groupOrder: project.test.maxWorkers },
    },
  }));
}

const files = repositoryFiles().filter((file) => /\/vite(st)?\.config\.ts$/.test(file));
const projects = (await Promise.all(files.map(projectsOf))).flat();

export default { test: { projects, globalSetup: join(root, 'tools/lib/first-build.mjs') } };
