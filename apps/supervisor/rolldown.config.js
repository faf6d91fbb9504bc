import { program } from '../../tools/rolldown/program.js';

export default {
  ...program,
  input: {
    main: 'src/main.ts',
    // For the launcher, which loads neither the whole supervisor nor, before the end, any library.
    options: 'src/cli/options.ts',
    'pid-file': 'src/data/pid-file.ts',
  },
};
