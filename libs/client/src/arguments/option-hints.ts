/** What an option means in Redis, etcd3, Deno KV, the REST API, or another call of this client. */
export interface Habit {
  /** Our option for it; null if only a transaction can do it. */
  readonly option: string | null;
  /** How to write that option. */
  readonly usage: string;
}

const expiry = { option: 'ttlMs', usage: 'ttlMs, in milliseconds from now' };
const lease = { option: 'lease', usage: 'lease' };
const absent = { option: 'ifAbsent', usage: 'ifAbsent: true' };
const index = { option: 'ifIndex', usage: 'ifIndex: entry?.index ?? null' };
const fence = { option: 'fence', usage: 'fence: { lock, token }' };
const other = { option: null, usage: 'txn({ if, then })' };

/** The patterns match a name as lower-case words. The first match counts. */
const habits: readonly (readonly [RegExp, Habit])[] = [
  [/^(ttl|expir|life ?time|time to live)|ttl$|^([ep]x ?(at)?|max age)$/, expiry],
  [/^(lease|lease id|ignore lease)$/, lease],
  [/^(nx|(only )?if (absent|missing|new|none match|not exists?)|create only)$/, absent],
  [/^(if (index|match|version|revision)|cas|etag|version ?stamp|mod revision)$/, index],
  [/^(expected|prev|modify) (index|version|revision)$/, index],
  [/^(fence|fencing token)$/, fence],
  [/^(only )?if\b|^(xx|if(eq|ne|deq|dne)|conditions?|prev (value|exists?))$/, other],
  [/^(index|version|revision|rev)$/, index],
  [/^(overwrite|exists|create)$/, absent],
  [/^lock$/, fence],
  [/^(checks?|compare|gt|lt|when|unless|where)$|^expect/, other],
];

/** undefined unless the name looks like an expiry or a condition. */
export function habitOf(name: string): Habit | undefined {
  const words = name
    .replace(/(?<=[a-z])(?=[A-Z])|(?<=^if)(?=absent|exists|index|m[ai]|no|version)|[-_]/g, ' ')
    .toLowerCase();
  return habits.find(([pattern]) => pattern.test(words))?.[1];
}
