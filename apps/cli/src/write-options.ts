import { Option } from 'commander';
import { fenceIn, ttlIn, wholeNumberIn } from './option-values.js';

export const ttlOption = new Option(
  '--ttl <time>',
  'remove the key after this time, such as 30s or 7d',
).argParser(ttlIn);

export const leaseOption = new Option('--lease <id>', 'remove the key when this lease ends')
  .argParser(wholeNumberIn)
  .conflicts('ttl');

export const fenceOption = new Option(
  '--fence <lock:token>',
  'only if this grant still holds its lock',
).argParser(fenceIn);
