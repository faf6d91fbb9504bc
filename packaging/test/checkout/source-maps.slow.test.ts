import { readdirSync, readFileSync } from 'node:fs';
import { SourceMap, type SourceMapPayload, type SourceMapping } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { pathOf } from '../../entries.js';

const linesOf = (file: string) => readFileSync(file, 'utf8').split('\n');

/** The source files whose declarations of a function or method the maps in a built folder lead to. */
function sourcesOf(name: string, folder: string, extension: string): string[] {
  const declaration = new RegExp(`(?<=^\\s*(async )?(function )?)${name}\\(`);
  const files = readdirSync(folder).filter((file) => file.endsWith(`${extension}.map`));
  return files.flatMap((file) => {
    const path = join(folder, file);
    const map = new SourceMap(JSON.parse(readFileSync(path, 'utf8')) as SourceMapPayload);
    return linesOf(path.slice(0, -'.map'.length)).flatMap((text, line) => {
      if (!text.includes(`${name}(`) || !declaration.test(text)) return [];
      const column = text.search(declaration);
      const { originalSource, originalLine } = map.findEntry(line, column) as SourceMapping;
      const source = resolve(dirname(path), originalSource);
      return declaration.test(linesOf(source)[originalLine]!) ? [source] : [];
    });
  });
}

it.each(['apps/node/dist', 'apps/node/dist/split'])(
  'the source maps in %s lead to the five breakpoints of CONTRIBUTING.md',
  (folder) => {
    const guide = readFileSync(pathOf('CONTRIBUTING.md'), 'utf8');
    const breakpoints = [...guide.matchAll(/^\d\. `(\w+)` in `(\S+)`/gm)];
    expect(breakpoints).toHaveLength(5);
    for (const [, name, file] of breakpoints) {
      expect(sourcesOf(name!, pathOf(folder), '.js')).toContain(pathOf(file!));
    }
  },
);

it.each([
  ['set', '@quorate/services', 'requests', 'libs/services/src/requests/kv-service.ts'],
  ['propose', '@quorate/raft', 'node', 'libs/raft/src/node/raft-node.ts'],
])(
  'the declaration of `%s` in %s leads an editor to its source',
  (name, library, folder, source) => {
    const config = ts.readJsonConfigFile(pathOf('apps/node/tsconfig.json'), (file) =>
      ts.sys.readFile(file),
    );
    const { options } = ts.parseJsonSourceFileConfigFileContent(
      config,
      ts.sys,
      pathOf('apps/node'),
    );
    const { resolvedModule } = ts.resolveModuleName(library, config.fileName, options, ts.sys);
    const declarations = join(dirname(resolvedModule!.resolvedFileName), folder);
    expect(sourcesOf(name, declarations, '.d.ts')).toContain(pathOf(source));
  },
);
