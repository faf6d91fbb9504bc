import { program } from '../../tools/rolldown/program.js';

export default {
  ...program,
  input: 'src/main.ts',
};
