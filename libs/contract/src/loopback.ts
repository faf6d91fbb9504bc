/** Whether only programs on the same machine can connect to the host. An IPv6 address has no brackets here. */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^127\.[\d.]+$/.test(host);
}
