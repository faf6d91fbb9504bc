import type { Certificates } from '@quorate/embed/internals';
import { Exposition } from './exposition.js';

/** The expiry of this node's certificates in the format of Prometheus. */
export function certificateExposition({ https, peers }: Certificates): string {
  const to = new Exposition();
  to.gauges(
    'quorate_certificate_expiry_seconds',
    'Time at which a certificate of this node expires, in seconds since 1970.',
    'certificate',
    {
      ...(https !== null && { https: https.expiresAt.getTime() / 1000 }),
      ...(peers !== null && { peers: peers.expiresAt.getTime() / 1000 }),
    },
  );
  return to.toString();
}
