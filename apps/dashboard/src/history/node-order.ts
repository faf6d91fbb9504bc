const collator = new Intl.Collator('en', { numeric: true });

/** Sorts node ids: n2 before n10. */
export const byId = (one: string, other: string): number => collator.compare(one, other);
