import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

/** The files that an entry loads and that import a module of Node.js, as paths from this folder. */
function filesThatNeedNode(entry: string): string[] {
  const folder = new URL('.', import.meta.url).href;
  const loaded = new Set([folder + entry]);
  const found = new Set<string>();
  for (const file of loaded) {
    const source = readFileSync(new URL(file), 'utf8');
    for (const [, name = ''] of source.matchAll(
      /^(?:import|export) (?!type )[^;']*from '(.+)';/gm,
    )) {
      if (name.startsWith('.')) loaded.add(new URL(name.replace(/js$/, 'ts'), file).href);
      else found.add(file.slice(folder.length));
    }
  }
  return [...found];
}

it.each(['browser.ts', 'internals.ts', 'typed-support.ts'])(
  '%s reaches Node.js only through platform.ts, which a browser replaces',
  (entry) => {
    expect(filesThatNeedNode(entry)).toEqual(['platform.ts']);
  },
);

it('index.ts also loads the files for a real disk', () => {
  expect(filesThatNeedNode('index.ts')).toContain('storage/files/disk-files.ts');
});
