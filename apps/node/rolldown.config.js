import { readFileSync } from 'node:fs';
import { program } from '../../rolldown.base.js';

/** Packages that NestJS and Fastify only import for features that a node does not use. */
const unused = [
  /^@nestjs\/(microservices|platform-express)/,
  /^@fastify\/(ajv-compiler|cors|fast-json-stringify-compiler|multipart|static|view)$/,
  /^class-(transformer|validator)/,
  'file-type',
  'light-my-request',
  'pino',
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

// main.js works without any other file.
export default {
  ...program,
  input: 'src/main.ts',
  external: unused,
  plugins: [...program.plugins, rawImports, otherEntries],
  output: { ...program.output, codeSplitting: false },
};
