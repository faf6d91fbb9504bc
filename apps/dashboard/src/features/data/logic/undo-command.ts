import { shellWord } from '@quorate/contract';

/** The indexes of the first and the last log entry. */
export interface EntryRange {
  readonly from: number;
  readonly to: number;
}

/**
 * The command that undoes the changes of a folder in these entries.
 * @param url of the node whose history has the entries
 * @returns null if the prefix has control characters, on which a terminal would act
 */
export function undoCommand(prefix: string, { from, to }: EntryRange, url: string): string | null {
  if (/\p{Cc}/u.test(prefix)) return null;
  const options = ['--from', String(from), '--to', String(to), '--url', url];
  const words = prefix.startsWith('-') ? [...options, '--', prefix] : [prefix, ...options];
  return ['npx quorate undo --prefix', ...words.map(shellWord)].join(' ');
}
