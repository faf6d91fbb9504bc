import type { Client } from '@quorate/client';
import { almostFullFrom, prefixAdvice, sizeText, usedShare } from '@quorate/contract';
import { escaped } from '../errors.js';

/** A command is complete without its warnings, so they need no quorum and do not wait long. */
export function warningRead({ timeoutMs }: Client) {
  return { consistency: 'local', timeoutMs: Math.min(timeoutMs, 5000) } as const;
}

/** A warning for each full or almost full prefix that overlaps one of `roots`. None if the limits cannot be read. */
export async function prefixWarnings(client: Client, roots = ['']): Promise<string[]> {
  const limits = await client.limits('', warningRead(client)).catch(() => null);
  return (limits?.items ?? [])
    .filter(({ prefix }) =>
      roots.some((root) => root.startsWith(prefix) || prefix.startsWith(root)),
    )
    .filter((limit) => usedShare(limit) >= almostFullFrom)
    .map((limit) => {
      const { prefix, usedBytes, limitBytes } = limit;
      const state = usedShare(limit) >= 1 ? 'full' : 'almost full';
      const use = `it uses ${sizeText(usedBytes)} of ${sizeText(limitBytes ?? 0)}`;
      return escaped(
        `The prefix '${prefix}' is ${state}: ${use}, and writes that do not fit are rejected. ${prefixAdvice(prefix)}`,
      );
    });
}
