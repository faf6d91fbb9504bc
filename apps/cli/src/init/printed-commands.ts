import { join } from 'node:path';
import { isWindows, shellWord } from '@quorate/contract';

/** Without `--dir`, the command could change the folder of another cluster. */
export const initCommand = (dir: string, change: string) =>
  `quorate init ${change} --dir ${shellWord(dir)}`;

export const loadCommand = (dir: string) =>
  `. ${shellWord(join(dir, isWindows() ? 'client.ps1' : 'client.sh'))}`;
