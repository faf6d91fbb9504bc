/** The error message for an address that is only a port, or null. `URL` would read 31000 as the host 0.0.121.24. */
export function missingHostError(address: string): string | null {
  const port = /^(?:https?:\/\/)?([1-9]\d{0,4})(?:\/|$)/i.exec(address)?.[1];
  return port ? `'${address}' is a port without a host. Add one, such as localhost:${port}.` : null;
}
