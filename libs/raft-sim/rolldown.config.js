// Bundles the simulator as `@quorate/raft/simulation`, for the package of the library alone.
import { program } from '../../tools/rolldown/program.js';
import { bundledTypes } from '../../tools/rolldown/types.js';

const library = /^@quorate\/raft/;

export default {
  ...program,
  input: 'src/index.ts',
  external: [/^node:/, library],
  // The declarations in `built` lack the internal options, whose types would bring in the whole simulator.
  plugins: [...program.plugins, bundledTypes({ index: 'built/index.d.ts' }, [library])],
  // Classes keep their names anyway, because nothing is minified.
  output: { ...program.output, dir: '../raft/simulation/dist', keepNames: false, sourcemap: false },
};
