import { readFileSync } from 'node:fs';
import { brotliCompressSync, constants } from 'node:zlib';

/**
 * Imports `file?raw` as text, as Vite does for the tests. V8 keeps the whole source of a program in memory, so the text is
 * compressed until it is imported.
 */
const rawImports = {
  name: 'raw-imports',
  load: {
    filter: { id: /\?raw$/ },
    handler(id) {
      const params = { [constants.BROTLI_PARAM_QUALITY]: 9 };
      const bytes = brotliCompressSync(readFileSync(id.replace('?raw', '')), { params });
      const code = `import { brotliDecompressSync } from 'node:zlib';
        export default brotliDecompressSync(Buffer.from('${bytes.toString('base64')}', 'base64')).toString();`;
      return { code, moduleType: 'js' };
    },
  },
};

/** For Node.js, RxJS offers only CommonJS modules, from which a bundler cannot remove the unused operators. */
const rxjsModules = {
  name: 'rxjs-modules',
  resolveId: {
    filter: { id: /^rxjs(\/|$)/ },
    async handler(name, importer) {
      const { id } = await this.resolve(name, importer);
      return this.resolve(id.replace(/(?<=rxjs.dist.)cjs/, 'esm'));
    },
  },
};

/** Options that keep the memory of an idle node small. The part `quiet` of the benchmark measures it. */
export const lean = {
  plugins: [rawImports, rxjsModules],
  // The routes import only decorators from this package. The rest is loaded for the OpenAPI document.
  treeshake: { moduleSideEffects: [{ test: /@nestjs.swagger/, sideEffects: false }] },
};
