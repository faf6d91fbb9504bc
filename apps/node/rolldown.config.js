import { readFileSync } from 'node:fs';
import { program } from '../../rolldown.base.js';

/** Packages that NestJS and Fastify only import for features that a node does not use. */
const unused = [
  /^@nestjs\/(microservices|platform-express)/,
  /^@fastify\/(ajv-compiler|cors|fast-json-stringify-compiler|multipart|static|view)$/,
  /^class-(transformer|validator)/,
  /^(file-type|light-my-request|pino)$/,
];

/** Imports `file?raw` as text, as Vite does for the tests. */
const rawImports = {
  name: 'raw-imports',
  load: {
    filter: { id: /\?raw$/ },
    handler: (id) => ({ code: readFileSync(id.replace('?raw', ''), 'utf8'), moduleType: 'text' }),
  },
};

/** Deprecated names under which scripts start a node. */
const otherEntries = {
  name: 'other-entries',
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: 'precompiled.js', source: "import './main.js';\n" });
    this.emitFile({
      type: 'asset',
      fileName: 'precompiled.cjs',
      source: "exports.started = import('./main.js');\n",
    });
  },
};

/**
 * The server also runs inside applications. It must not load their packages, and their bundlers must find nothing that is
 * missing. It requires only modules of Node.js, so it needs no `import.meta`, which a CommonJS bundle lacks.
 */
const selfContained = {
  name: 'self-contained',
  resolveId: { filter: { id: unused }, handler: () => '\0unused' },
  load: {
    filter: { id: /^\0unused$/ },
    handler: () =>
      "module.exports = {}; throw new Error('The server of Quorate lacks this package.');",
  },
  renderChunk: (code) => code.replaceAll('import.meta.url', JSON.stringify('/server.js')),
};

export default [
  // main.js works without any other file.
  {
    ...program,
    input: 'src/main.ts',
    external: unused,
    plugins: [...program.plugins, rawImports, otherEntries],
    output: { ...program.output, codeSplitting: false },
  },
  // `quorate/server` has its own Nest, and shares the classes of Quorate with the application.
  {
    ...program,
    input: 'src/server.ts',
    external: /^@quorate\/(?!contract|nest)/,
    plugins: [rawImports, selfContained],
    output: { ...program.output, codeSplitting: false, cleanDir: false, sourcemap: false },
  },
];
