import type { QuotaCause, QuotaStatus } from './node.js';
import { shellWord } from './shell.js';
import { sizeText } from './size-text.js';
import type { Folder, Usage } from './usage.js';

/** The share of the quota or of a limit from which a store or a prefix counts as almost full. */
export const almostFullFrom = 0.8;

/** The used share of the quota or of a limit. Infinity if there are keys under a limit of 0. */
export function usedShare({ usedBytes, limitBytes }: QuotaStatus): number {
  return limitBytes === null || usedBytes === 0 ? 0 : usedBytes / limitBytes;
}

/** The largest folder of the store, if it holds at least a tenth of the used space. A smaller one does not explain a full store. */
export function dominantFolder(usage: Partial<Usage> | null | undefined): Folder | undefined {
  return usage?.largestFolders?.find(
    ({ usedBytes }) => usedBytes * 10 >= (usage.quota?.usedBytes ?? 0),
  );
}

/** Follows a warning about the store. */
export function largestFolderText({ prefix, usedBytes }: Folder): string {
  return `Its largest folder is '${prefix}', with ${sizeText(usedBytes)}.`;
}

/** Names the members that set the quota, and says how to raise it. Old recordings have no cause. */
export function quotaAdvice(cause: QuotaCause | undefined): string {
  const members = cause?.members.join(', ') ?? 'every member';
  return cause?.kind === 'heap'
    ? `The quota is lowered, because too little heap is free on ${members}. Free or enlarge the heap there, and start any voter that is down.`
    : `For a larger quota, give ${members} more memory or a higher QUORATE_QUOTA.`;
}

/** Says how to make room in a limited prefix. The command can be pasted into a shell. */
export function prefixAdvice(prefix: string): string {
  const word = shellWord(prefix);
  const command = `quorate limit set ${prefix.startsWith('-') ? '-- ' : ''}${word} SIZE`;
  return `Remove keys with this prefix, or raise its limit: ${command}.`;
}

export function shortMemberAdvice(id: string): string {
  return `${id} has too little free heap for the quota, and may run out of memory as the store grows. Free or enlarge its heap.`;
}
