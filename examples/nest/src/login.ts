import { createParamDecorator, UnauthorizedException } from '@nestjs/common';
import type { Session } from 'express-session';

export type Login = Session & { user?: string };

/** Like `@Session()`, but also on Fastify, where middleware sees only the raw request. */
export const CurrentLogin = createParamDecorator((_data, context): Login => {
  const request = context.switchToHttp().getRequest();
  return (request.raw ?? request).session;
});

export function userOf({ user }: Login): string {
  if (user === undefined) throw new UnauthorizedException('Log in first.');
  return user;
}
