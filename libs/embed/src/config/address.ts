import { isIP } from 'node:net';

/** `host:port`, with an IPv6 address in brackets. */
export function addressOf(host: string, port: number): string {
  return isIP(host) === 6 ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Underscores are valid, because Docker creates names with them. */
export function isHost(text: string): boolean {
  return isIP(text) !== 0 || /^\w([\w.-]{0,251}\w)?$/.test(text);
}
