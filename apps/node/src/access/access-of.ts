import type { Access } from '@quorate/contract';
import type { Token } from '@quorate/settings';

/** @param token undefined on a node without tokens */
export function accessOf(token: Token | undefined): Access {
  const { name = null, role = 'operator', scope = null } = token ?? {};
  return { name, role, limits: scope };
}
