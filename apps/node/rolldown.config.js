import { librarySourceMaps, program } from '../../tools/rolldown/program.js';
import { lean } from './rolldown.lean.js';

/** Packages that NestJS and Fastify only import for features that a node does not use. */
const unused = [
  /^@nestjs\/(microservices|platform-express)/,
  /^@fastify\/(ajv-compiler|cors|fast-json-stringify-compiler|multipart|static|view)$/,
  /^class-(transformer|validator)/,
  /^(file-type|light-my-request|pino)$/,
];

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
  renderChunk: (code) =>
    code.replaceAll('import.meta.url', '"/server.js"').replaceAll('import.meta.dirname', '"/"'),
};

const node = { ...program, ...lean, input: 'src/main.ts', external: unused };

export default [
  // main.js works without any other file.
  {
    ...node,
    plugins: [...program.plugins, ...lean.plugins],
    output: { ...program.output, codeSplitting: false },
  },
  // The same program as `quorate node` runs it. V8 needs much memory to compile one large file, and the process keeps it.
  {
    ...node,
    plugins: [librarySourceMaps, ...lean.plugins],
    output: {
      ...program.output,
      dir: 'dist/split',
      strictExecutionOrder: true,
      codeSplitting: { groups: [{ name: 'part', tags: ['$initial'], maxSize: 400_000 }] },
    },
  },
  // `quorate/server` has its own Nest, and shares the classes of Quorate with the application. The OpenAPI document finds
  // the name of a schema by its identity, so the table of routes must use the server's own copy of the contract.
  {
    ...program,
    ...lean,
    input: 'src/server.ts',
    external: /^@quorate\/(?!contract|nest|services\/routes)/,
    plugins: [...lean.plugins, selfContained],
    output: { ...program.output, codeSplitting: false, cleanDir: false, sourcemap: false },
  },
];
