/**
 * The values of a member's attribute `quorateKind`. The Raft library adds no node to a cluster of
 * the other kind, and names both values in its error. Logs and backups store them.
 */
export const nodeKinds = {
  store: 'the key-value store',
  custom: 'a custom state machine',
} as const;

/** Whether a member has announced that it runs a server without the store. */
export function isWithoutStore(attributes: Readonly<Record<string, string>>): boolean {
  return attributes.quorateKind === nodeKinds.custom;
}
