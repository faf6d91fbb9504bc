import type { LogIndex, Term } from '../../core/entry.js';
import { isDeepStrictEqual } from '../../platform.js';
import { decodeSessionEntry, type SessionEntry } from '../../replica/sessions/session-entry.js';
import type { Placed, Proposal } from './call.js';

/** The name under which a caller retries this entry; undefined if each call is a new request. */
export function retryKeyOf(entry: SessionEntry): string | undefined {
  if (entry.type === 'keyed') return `key ${entry.key}`;
  if (entry.type === 'command') return `${entry.session} ${entry.sequence}`;
  if (entry.type !== 'list' || entry.session === 0) return undefined;
  return `${entry.session} ${entry.commands[0]?.sequence}`;
}

/**
 * The entries that a leader has appended for this node, until they are applied or lost. They outlive their calls, so that the retry
 * of a slow write waits for its entry instead of appending a copy, which would make it slower still.
 */
export class AppendedCommands {
  private readonly byRetryKey = new Map<string, Placed & { readonly data: Uint8Array }>();

  add({ retryKey, command }: Proposal<unknown>, index: LogIndex, term: Term): void {
    if (retryKey !== undefined) this.byRetryKey.set(retryKey, { index, term, data: command.data });
  }

  /** Other commands with the same number or key get their own entry, so that the session table rejects them. */
  find({ retryKey, command }: Proposal<unknown>): Placed | undefined {
    const earlier = retryKey === undefined ? undefined : this.byRetryKey.get(retryKey);
    const isSame = earlier && isDeepStrictEqual(contentOf(earlier.data), contentOf(command.data));
    return isSame ? earlier : undefined;
  }

  /** An entry of an earlier term that is not applied yet is lost, because terms never decrease in a log. */
  forgetUpTo(appliedIndex: LogIndex, appliedTerm: Term): void {
    for (const [retryKey, { index, term }] of this.byRetryKey) {
      if (index > appliedIndex && term >= appliedTerm) return;
      this.byRetryKey.delete(retryKey);
    }
  }
}

/** A retry may acknowledge more results than the first attempt. */
function contentOf(data: Uint8Array): object {
  return { ...decodeSessionEntry(data), acknowledgedBelow: 0 };
}
