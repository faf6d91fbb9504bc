import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { temporaryFolder } from '@quorate/test-kit';
import { afterAll, beforeAll } from 'vitest';
import { run } from '../installation.js';

const root = fileURLToPath(new URL('../../../..', import.meta.url));

/**
 * Packs the package before the tests of a file, and removes all installations after them. An installation has the newest release
 * of its major version of Nest, unless `pinned` names a minor version.
 */
export function exampleInstaller(): (nest: number, schedule: number, pinned?: string) => string {
  const dir = temporaryFolder(afterAll);
  let packed: string;
  beforeAll(() => {
    packed = join(dir, run('npm', ['pack', '--silent', '--pack-destination', dir], root).trim());
  });
  return (nest, schedule, pinned) =>
    install(join(dir, `nest-${pinned ?? nest}`), packed, nest, schedule, pinned);
}

/** Installs the example with the packed package and this version of Nest, and builds it. */
function install(
  project: string,
  packed: string,
  nest: number,
  schedule: number,
  pinned?: string,
): string {
  cpSync(join(root, 'examples/nest'), project, { recursive: true });
  if (nest < 12) useOlderNest(project, nest, schedule);
  if (pinned) {
    const ranges = ['common', 'core'].map((name) => `dependencies.@nestjs/${name}=${pinned}`);
    run('npm', ['pkg', 'set', ...ranges, `devDependencies.@nestjs/testing=<=${pinned}`], project);
  }
  run('npm', ['install', '--loglevel=error', '--no-audit', packed], project);
  run('npm', ['run', 'build'], project);
  return project;
}

/** As in the projects that versions 10 and 11 make: CommonJS, TypeScript 5 and Jest. */
function useOlderNest(project: string, nest: number, schedule: number): void {
  const replace = (name: string, pattern: RegExp, text: string) =>
    writeFileSync(
      join(project, name),
      readFileSync(join(project, name), 'utf8').replace(pattern, text),
    );
  const jest = { roots: ['src'], preset: 'ts-jest', moduleNameMapper: { '^(\\..*)\\.js$': '$1' } };
  const versions = {
    '@nestjs/(common|core|platform-express|platform-socket.io|testing|websockets)': nest,
    '@nestjs/schedule': schedule,
    '@nestjs/cli': 11,
    typescript: 5,
  };
  for (const [name, version] of Object.entries(versions)) {
    replace('package.json', new RegExp(`(?<="${name}": ")[^"]+`, 'g'), `${version}`);
  }
  replace('package.json', /"type": "module"/, `"jest": ${JSON.stringify(jest)}`);
  replace('package.json', /vitest run[^"]*/, 'jest');
  replace('package.json', /"vite": [^}]*/, '"jest": "30", "ts-jest": "29", "@types/jest": "30"');
  replace('tsconfig.json', /vitest\/globals/, 'jest');
  for (const name of ['stock', 'reminders']) replace(`src/${name}.spec.ts`, /\bvi\./g, 'jest.');
  if (nest === 10) replace('tsconfig.json', /nodenext/, 'commonjs');
}
