import { type MessageKind, messageKinds } from '../../history/flights/message-kind.js';
import type { Route } from '../../state/route.js';

/** The kinds of messages that are hidden on the ring, read from the address. */
export function hiddenKinds({ without }: Route['params']): ReadonlySet<MessageKind> {
  const named = without?.split(',');
  return new Set(messageKinds.filter((kind) => named?.includes(kind)));
}

/** The same as a parameter; null for none. */
export function withoutParam(hidden: ReadonlySet<MessageKind>): string | null {
  return hidden.size === 0 ? null : [...hidden].join(',');
}
