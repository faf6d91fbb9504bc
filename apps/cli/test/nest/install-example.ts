import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll } from 'vitest';
import { temporaryFolder } from '../../../../tools/test-kit/index.mjs';
import { run } from '../installation.js';

const root = fileURLToPath(new URL('../../../..', import.meta.url));

/** Packs the package before the tests of a file, and removes all installations after them. */
export function exampleInstaller(): (nest: number, schedule: number) => string {
  const dir = temporaryFolder(afterAll);
  let packed: string;
  beforeAll(() => {
    packed = join(dir, run('npm', ['pack', '--silent', '--pack-destination', dir], root).trim());
  });
  return (nest, schedule) => install(join(dir, `nest-${nest}`), packed, nest, schedule);
}

/** Installs the example with the packed package and this version of Nest, and builds it. */
function install(project: string, packed: string, nest: number, schedule: number): string {
  cpSync(join(root, 'examples/nest'), project, { recursive: true });
  const replace = (name: string, pattern: RegExp, text: string) =>
    writeFileSync(
      join(project, name),
      readFileSync(join(project, name), 'utf8').replace(pattern, text),
    );
  replace(
    'package.json',
    /(?<=nestjs\/(common|core|platform-express|testing)": ")[^"]+/g,
    `${nest}`,
  );
  replace('package.json', /(?<=nestjs\/schedule": ")[^"]+/, `${schedule}`);
  // As in the projects that version 10 makes.
  if (nest === 10) replace('tsconfig.json', /nodenext/, 'commonjs');
  run('npm', ['install', '--loglevel=error', '--prefer-offline', '--no-audit', packed], project);
  run('npm', ['run', 'build'], project);
  return project;
}
