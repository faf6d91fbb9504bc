export interface StoreOptions {
  /** All keys of the store begin with this prefix. Do not use it for other keys, because the store can remove every key with the prefix. */
  readonly prefix?: string | undefined;
}

/** @throws TypeError for an option that the store would ignore */
export function checkStoreOptions(store: string, options: unknown, known = ['prefix']): void {
  const isObject = typeof options === 'object' && options !== null;
  if (isObject && Object.keys(options).every((name) => known.includes(name))) return;
  throw new TypeError(
    `The options of ${store} must be an object with only ${known.join(' and ')}.`,
  );
}
