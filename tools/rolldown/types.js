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

/**
 * Adds bundled declarations to a bundle. The entries share chunks, so each class is one type in all of them. Rollup does
 * this work, because the plugin for Rolldown moves the `@ts-ignore` comments of zod.
 * @param {Record<string, string>} input the declaration file of each entry
 * @param {RegExp[]} packages that stay imports, like the modules of Node.js
 */
export const bundledTypes = (input, packages = []) => ({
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
    for (const { fileName, code, isEntry, name, exports } of output) {
      emit(fileName, code);
      if (isEntry) emit(`${name}.d.ts`, entryOf(name, exports, scripts[`${name}.js`].exports));
    }
  },
});

/** A chunk forgets which classes are exported only as types. An import of such a class would compile, and then fail. */
function entryOf(entry, names, values) {
  const path = `./${posix.relative(posix.dirname(entry), `types/${entry}.js`)}`;
  const specifiers = names.map((name) => (values.includes(name) ? name : `type ${name}`));
  return `export {\n  ${specifiers.join(',\n  ')},\n} from '${path}';\n`;
}
