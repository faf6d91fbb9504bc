import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { Extractor, ExtractorConfig, ExtractorLogLevel } from '@microsoft/api-extractor';
import { expect, it } from 'vitest';
import { entriesWithBrowser, pathOf } from '../entries.js';

/** Git ignores it. */
const dir = pathOf('packaging/dist');

interface Report {
  readonly name: string;
  readonly entries: RegExp;
  /** The folders in `libs` whose types the report has. It only imports other types, such as those of zod. */
  readonly libraries: readonly string[];
  /** Whether the report also has the base classes and types that an export names, but that no entry exports. */
  readonly includeForgottenExports: boolean;
  /** Types from the library's internals, whose fields a public type inherits. */
  readonly baseTypes: readonly string[];
}

const reports: Report[] = [
  // The library exports each type that its public signatures name. Its other types would double the report.
  {
    name: 'library',
    entries: /^raft/,
    libraries: ['raft', 'settings', 'typed'],
    includeForgottenExports: false,
    baseTypes: ['CoreStatus'],
  },
  {
    name: 'applications',
    entries: /^(?!raft)/,
    libraries: [
      'client',
      'contract',
      'embed',
      ...readdirSync(pathOf('libs/addons')).map((name) => `addons/${name}`),
    ],
    includeForgottenExports: true,
    baseTypes: [],
  },
];

it.each(reports)('the public API is the one in the report $name', async (report) => {
  const hint = 'The public API has changed. If you intend that, run `npm run api`';
  const text = textOf(report);
  expect(missingBaseTypes(text), 'Add these to `baseTypes`').toEqual([]);
  await expect(text, hint).toMatchFileSnapshot(`../api/${report.name}.txt`);
});

/** The bases of interfaces that a report neither declares nor imports. A change of their fields would go unnoticed. */
function missingBaseTypes(text: string): string[] {
  const bases = text.matchAll(
    /^interface \w+(?:<.*>)? extends (?:(?:Omit|Pick|Partial|Required)<)*(\w+)/gm,
  );
  return [...bases]
    .map(([, name]) => name!)
    .filter((name) => !/Iterable|Disposable/.test(name))
    .filter((name) => !new RegExp(`(interface|class|type|import.*) ${name}\\b`).test(text));
}

function textOf({ name, entries, libraries, includeForgottenExports, baseTypes }: Report): string {
  const file = writeModuleOf(entries, baseTypes);
  const paths = Object.fromEntries(
    libraries.flatMap((library) => [
      [`@quorate/${basename(library)}`, [pathOf(`libs/${library}/dist/index.d.ts`)]],
      [
        `@quorate/${basename(library)}/*`,
        ['*', '*/index'].map((path) => pathOf(`libs/${library}/dist/${path}.d.ts`)),
      ],
    ]),
  );
  const compilerOptions = { module: 'nodenext', skipLibCheck: true, types: ['node'], paths };
  const silent = { default: { logLevel: ExtractorLogLevel.None } };
  const config = ExtractorConfig.prepare({
    packageJsonFullPath: pathOf('package.json'),
    configObjectFullPath: undefined,
    configObject: {
      projectFolder: dir,
      mainEntryPointFilePath: file,
      compiler: { overrideTsconfig: { compilerOptions, files: [file] } },
      newlineKind: 'lf',
      apiReport: {
        enabled: true,
        reportFileName: name,
        reportFolder: dir,
        reportTempFolder: dir,
        reportVariants: ['public'],
        includeForgottenExports,
      },
      messages: { extractorMessageReporting: silent, tsdocMessageReporting: silent },
    },
  });
  expect(Extractor.invoke(config, { localBuild: true }).errorCount).toBe(0);
  const text = readFileSync(join(dir, `${name}.public.api.md`), 'utf8');
  // A new docstring is no change of the API.
  return text.replaceAll(' (undocumented)', '').replace(/^ *\/\/( @public)?\n/gm, '');
}

/** API Extractor reads one module, so this writes one that has each entry as a namespace. */
function writeModuleOf(entries: RegExp, baseTypes: readonly string[]): string {
  const lines = Object.entries(entriesWithBrowser)
    .filter(([entry]) => entries.test(entry))
    .map(([entry, { types }]) => {
      const name = `quorate_${entry.replaceAll(/\W/g, '_')}`;
      const path = relative(dir, types).replace(/d\.ts$/, 'js');
      return `import * as ${name} from '${path}'; export { ${name} };`;
    });
  lines.push(...baseTypes.map((name) => `export { ${name} } from '@quorate/raft/internals';`));
  const file = join(dir, 'entries.d.ts');
  mkdirSync(dir, { recursive: true });
  writeFileSync(file, lines.join('\n'));
  return file;
}
