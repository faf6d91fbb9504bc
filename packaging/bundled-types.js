import { isBuiltin } from 'node:module';
import { posix } from 'node:path';
import { rollup } from 'rollup';
import { dts } from 'rollup-plugin-dts';
import ts from 'typescript';

const compilerOptions = {
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  // Workspaces are links, and each of their files must be in the bundle once.
  preserveSymlinks: false,
};

/** TypeScript declares a private member with its comment, which no user of the package can see in an editor. */
const privateComment = /^ *\/\*\*((?!\*\/).)*\*\/\n(?= *private (?!constructor))/gms;

/**
 * Adds bundled declarations to a bundle. The entries share chunks, so each class is one type in all of them. Rollup does
 * this work, because the plugin for Rolldown moves the `@ts-ignore` comments of zod.
 * @param {Record<string, string>} input the declaration file of each entry
 * @param {RegExp[]} packages that stay imports, like the modules of Node.js
 * @param {Record<string, string[]>} borrowed for an entry, the entries whose types it also exports
 */
export const bundledTypes = (input, packages, borrowed) => ({
  name: 'bundled-types',
  async generateBundle(_options, scripts) {
    const types = await rollup({
      input,
      external: (name) => isBuiltin(name) || packages.some((pattern) => pattern.test(name)),
      plugins: [dts({ respectExternal: true, compilerOptions })],
      // The other warnings are about circles, and about types that no entry exports on purpose.
      onwarn: ({ code, message }) => code === 'UNRESOLVED_IMPORT' && this.error(message),
    });
    const { output } = await types.generate({
      entryFileNames: 'types/[name].d.ts',
      chunkFileNames: 'types/shared-[hash].d.ts',
    });
    const emit = (fileName, source) => this.emitFile({ type: 'asset', fileName, source });
    const namesOf = (entry) =>
      output.find(({ isEntry, name }) => isEntry && name === entry).exports;
    for (const { fileName, code, isEntry, name } of output) {
      emit(fileName, code.replaceAll(privateComment, ''));
      if (!isEntry) continue;
      const sources = [name, ...(borrowed[name] ?? [])];
      emit(`${name}.d.ts`, entryOf(name, sources, namesOf, scripts[`${name}.js`].exports));
    }
  },
});

/**
 * A chunk forgets which classes are exported only as types. An import of such a class would compile, and then fail.
 * Of several sources with the same name, the first wins.
 */
function entryOf(entry, sources, namesOf, values) {
  const taken = new Set();
  const statements = sources.map((source) => {
    const isWanted = (name) => !taken.has(name) && (source === entry || /^[A-Z]/.test(name));
    const names = namesOf(source).filter(isWanted);
    for (const name of names) taken.add(name);
    const path = `./${posix.relative(posix.dirname(entry), `types/${source}.js`)}`;
    const specifiers = names.map((name) => (values.includes(name) ? name : `type ${name}`));
    return `export {\n  ${specifiers.join(',\n  ')},\n} from '${path}';\n`;
  });
  return statements.join('');
}
