/** The HTTP address that a member publishes to the cluster as its attribute `http`. */
export function urlOf(attributes: Readonly<Record<string, string>>): string | null {
  return attributes.http ?? null;
}
