import { Reflector } from '@nestjs/core';
import { AccessRole } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';

/** What the owner of a token may do. Each role includes the ones before it. */
export const roles = AccessRole.options;
export type Role = (typeof roles)[number];

/** The role that a route needs. */
export const NeedsRole = Reflector.createDecorator<Role | 'anyone' | undefined>();

/** Whether a route that needs this role may change something, even if its method is GET. */
export function isChanging(needed: Role | 'anyone'): boolean {
  return needed === 'writer' || needed === 'operator';
}

export function includes(role: Role, needed: Role): boolean {
  return roles.indexOf(role) >= roles.indexOf(needed);
}

/**
 * @param token undefined on a node without tokens, where every client has every role
 * @throws HttpError 403 if the role of the token is too low
 */
export function checkRole(token: { readonly role: Role } | undefined, needed: Role): void {
  if (token === undefined || needed === 'reader' || includes(token.role, needed)) return;
  const message = `This request needs a token with the role ${needed}. Your token has the role ${token.role}. Nothing was changed.`;
  throw new HttpError(403, errorBody(`needs-${needed}`, message));
}
