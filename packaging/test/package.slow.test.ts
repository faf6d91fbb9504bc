import { spawnSync } from 'node:child_process';
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { isBuiltin } from 'node:module';
import { join, relative } from 'node:path';
import { runInNewContext } from 'node:vm';
import { gzipSync } from 'node:zlib';
import { build } from 'rolldown';
import { afterAll, beforeAll, expect, it } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { packBuiltPackage, temporaryFolder } from '@quorate/test-kit';
import { entries, entriesWithBrowser, pathOf } from '../entries.js';
import { brokenLinks } from './links.js';
import { unexportedTypes } from './used-types.js';

/** A project of a user, with the package installed. */
const project = temporaryFolder(afterAll);
const installed = join(project, 'node_modules/quorate');
const names = Object.keys(entries).map((name) => `quorate/${name}`);
let archive: string;
let files: string[];

/** Expects a command to succeed, and returns what it prints. */
function run(command: string, args: readonly string[]): string {
  const { status, stdout, stderr } = spawnSync(command, args, { cwd: project, encoding: 'utf8' });
  expect(status, `${command} failed:\n${stdout}${stderr}`).toBe(0);
  return stdout;
}

const tool = (name: string) => pathOf(`node_modules/.bin/${name}`);

beforeAll(() => {
  archive = packBuiltPackage(project);
  mkdirSync(installed, { recursive: true });
  run('tar', ['-xzf', archive, '-C', installed, '--strip-components=1']);
  for (const peer of ['@nestjs', '@types', 'bullmq', 'rxjs', 'socket.io', 'socket.io-adapter']) {
    symlinkSync(pathOf(`node_modules/${peer}`), join(project, 'node_modules', peer));
  }
  files = readdirSync(installed, { recursive: true, withFileTypes: true })
    .filter((file) => file.isFile())
    .map((file) => relative(installed, join(file.parentPath, file.name)));
});

it('the package exports each entry, and no other module', () => {
  const exported = Object.keys(manifest.exports).map((path) => join('quorate', path));
  expect(exported.toSorted()).toEqual([...names, 'quorate/package.json'].toSorted());
});

it('`quorate/raft` loads no zod, although `quorate/embed` does', () => {
  const loadsZod = (entry: string) =>
    run(process.execPath, [
      '--print',
      `require('quorate/${entry}'), String('__zod_globalRegistry' in globalThis)`,
    ]).trim();
  expect(['raft', 'embed'].map(loadsZod)).toEqual(['false', 'true']);
});

it('`quorate/raft` needs no other package, and a bundle of it is small', async () => {
  const input = join(project, 'library.js');
  writeFileSync(input, "export * from 'quorate/raft';");
  const { output } = await build({ input, platform: 'node', write: false });
  const [{ code, imports, moduleIds }] = output;
  expect(imports.filter((name) => !isBuiltin(name))).toEqual([]);
  expect(moduleIds.filter((id) => /node_modules\/(?!quorate\/)/.test(id))).toEqual([]);
  expect(gzipSync(code).length).toBeLessThan(250_000);
});

it('the package has no source map, and no module of an entry refers to one', () => {
  expect(files.filter((file) => file.endsWith('.map'))).toEqual([]);
  const modules = files.filter((file) => file.startsWith('built/') && !file.includes('/dist/'));
  expect(modules).toContain('built/raft.js');
  const refersToMap = (file: string) =>
    readFileSync(join(installed, file), 'utf8').includes('sourceMappingURL');
  expect(modules.filter(refersToMap)).toEqual([]);
});

it.each([manifest.bin.quorate, 'built/cli/bin/quorate.js'])(
  'on an older Node.js, %s names the version that it needs',
  (command) => {
    const older = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '24.0.0' })`;
    const args = [join(installed, command), '--version'];
    expect(run(process.execPath, args)).toContain(manifest.version);
    expect(
      spawnSync(process.execPath, ['--import', older, ...args], { encoding: 'utf8' }),
    ).toMatchObject({
      status: 1,
      stdout: '',
      stderr: expect.stringMatching(/^Quorate needs Node.js 26 or newer.*\n$/) as string,
    });
  },
);

it('the package has the manuals, the files for deployments and the examples, without their tests', () => {
  expect(files).toEqual(
    expect.arrayContaining([
      'README.md',
      'LICENSE',
      'docs/reference/rest.md',
      'bench/README.md',
      'deploy/kubernetes.yaml',
      'examples/library/stock.ts',
      'examples/nest/package.json',
      'examples/replicas/replicas.mjs',
    ]),
  );
  expect(files.filter((file) => /\.test\.|\/test\/|node_modules|tokens$/.test(file))).toEqual([]);
});

it('each link of each Markdown page in the package leads to a file or a heading in the package', () => {
  // The notices quote the licences of other packages. A browser shows the dashboard's copy of a page as plain text.
  const own = files.filter((file) => !/NOTICES\.md$|\/dist\/assets\//.test(file));
  expect(brokenLinks(installed, own).join('\n')).toBe('');
});

it('arethetypeswrong finds no problem in any way to resolve modules', () => {
  run(tool('attw'), [archive, '--no-definitely-typed', '--format=ascii']);
});

it('publint finds no problem', () => {
  run(tool('publint'), ['run', archive, '--strict']);
});

it('a project with `module: node16` compiles with each entry, and has one type for each class', () => {
  const imports = names.map((name, n) => `export * as entry${n} from '${name}';`);
  const commonJs = `${imports.join('\n')}
    import { connect } from 'quorate/client';
    import type { RaftService } from 'quorate/nest';
    export const db = connect('localhost:8000');
    export declare const service: RaftService;`;
  const esm = `${imports.join('\n')}
    import type { Embedded } from 'quorate/embed';
    import type { RaftNode } from 'quorate/raft';
    import { db, service } from './a.cjs';
    export const all: [Embedded['db'], RaftNode<unknown>] = [db, service.node];
    // @ts-expect-error The types for CommonJS are not \`any\`.
    db.get(1);
    import { Lease } from 'quorate/client';
    // @ts-expect-error This class is exported only as a type.
    Lease.name;
    export const inferred = [db.getEntry('a'), service.node.membership];`;
  writeFileSync(join(project, 'a.cts'), commonJs);
  writeFileSync(join(project, 'b.mts'), esm);
  const options = ['--strict', '--declaration', '--module', 'node16', '--types', 'node'];
  run(tool('tsc'), [...options, 'b.mts']);
});

it('each entry exports every type that its signatures use', () => {
  const all = Object.keys(entriesWithBrowser);
  const hint =
    'Export each type, under another name if its own is taken, or mark its use @internal';
  expect(unexportedTypes(realpathSync(join(installed, 'built')), all), hint).toEqual([]);
});

it('each CommonJS copy exports the same names as its ES module, and the entries share their classes', () => {
  const script = `const names = ${JSON.stringify(Object.keys(entries))};
    for (const extension of ['js', 'cjs']) {
      const all = names.map((name) => require('${installed}/built/' + name + '.' + extension));
      const shared = ['Client', 'QuorateError', 'Replicated'];
      const copies = shared.map((name) => new Set(all.flatMap((entry) => entry[name] ?? [])).size);
      console.log(copies.join(), all.map((entry) => Object.keys(entry).sort()).join());
    }`;
  const [esm, commonJs] = run(process.execPath, ['-e', script]).split('\n');
  expect(esm).toMatch(/^1,1,1 /);
  expect(commonJs).toBe(esm);
});

it('a bundle of the library and the client for a browser imports no module of Node.js', async () => {
  const input = join(project, 'page.js');
  writeFileSync(input, "export * from 'quorate/raft'; export * from 'quorate/client';");
  const { output } = await build({ input, platform: 'browser', write: false });
  expect(output[0].imports).toEqual([]);
});

it('typed state runs from a bundle for a browser, which has no Buffer or process', async () => {
  const input = join(project, 'typed-page.js');
  writeFileSync(
    input,
    `import { inMemory, replicate, Replicated } from 'quorate/raft';
    const add = (state, name, bytes) => state.files.set(name, bytes).size;
    const folder = new (Replicated({ files: new Map() }, { add }))();
    globalThis.result = replicate(folder, inMemory()).then(async (node) => {
      await folder.add('café', Uint8Array.of(0, 255));
      await node.snapshot();
      return folder.read(({ files }) => [...files].join()).finally(() => node.close());
    });`,
  );
  const bundle = await build({
    input,
    platform: 'browser',
    write: false,
    output: { format: 'iife' },
  });
  const ofWeb = `AbortController AbortSignal clearTimeout console crypto MessageChannel performance
    queueMicrotask setTimeout structuredClone TextDecoder TextEncoder`.split(/\s+/);
  const page = Object.fromEntries(ofWeb.map((name) => [name, Reflect.get(globalThis, name)]));
  runInNewContext(bundle.output[0].code, page);
  expect(await page.result).toBe('café,0,255');
});
