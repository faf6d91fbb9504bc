import { applyDecorators, HttpCode, UseGuards, UseInterceptors } from '@nestjs/common';
import { RouteConfig } from '@nestjs/platform-fastify';
import { ApiBearerAuth, ApiExtension, ApiOperation, ApiResponse } from '@nestjs/swagger';
import type { z } from 'zod';
import { AuditInterceptor } from '../access/audit.interceptor.js';
import { ForLimited, type LimitedUse, limitedUses } from '../access/limited.js';
import { isChanging, NeedsRole } from '../access/roles.js';
import { ApiErrors, type ErrorStatus } from './api-errors.js';
import { lastingGuard } from './lasting.guard.js';
import type { RouteSettings } from './route-settings.js';

/** Who may use a route. Requests to a route of operators are written to the log. */
type Users =
  | { readonly role: 'reader' | 'writer'; readonly limited: LimitedUse }
  | { readonly role: 'operator' | 'anyone'; readonly limited?: never };

export interface EndpointOptions {
  readonly summary: string;
  /** How the body is read, for example `jsonBody()`. By default, a body is discarded. */
  readonly body?: MethodDecorator;
  /** The schema of a JSON answer, or the description of another one, for example `content('text/plain')`. */
  readonly answer: z.ZodType | MethodDecorator;
  /** The status of a successful answer. Default 200. */
  readonly status?: number;
  /** Whether the request can keep its connection for as long as the client likes. */
  readonly lasts?: boolean;
  /** In addition to those of the guard, the pipe and the body. */
  readonly errors?: readonly ErrorStatus[];
}

/** Declares a route to the guard, the audit and the OpenAPI document. The guard refuses a route without it. */
export function Endpoint(options: EndpointOptions & Users): MethodDecorator {
  const { summary, role, limited, body, answer, status = 200, errors = [] } = options;
  const settings: RouteSettings = { changesState: isChanging(role), takesBody: body !== undefined };
  const decorators: MethodDecorator[] = [
    NeedsRole(role),
    RouteConfig(settings),
    HttpCode(status),
    ApiOperation({
      summary,
      description: `Role: ${role}.${limited ? ` ${limitedUses[limited]}` : ''}`,
      ...(role === 'anyone' && { security: [] }),
    }),
    ApiExtension('x-role', role),
    typeof answer === 'function'
      ? answer
      : ApiResponse({ status, description: 'Success.', standardSchema: answer }),
    ApiErrors(400, 403, 408, 429, 431, ...errors),
  ];
  if (role !== 'anyone') decorators.push(ApiBearerAuth(), ApiErrors(401));
  if (limited !== undefined) {
    decorators.push(ForLimited(limited), ApiExtension('x-limited', limited));
  }
  if (options.lasts === true) decorators.push(UseGuards(lastingGuard));
  // In this order, the audit also logs a request whose body is refused.
  if (role === 'operator') decorators.push(UseInterceptors(AuditInterceptor));
  if (body !== undefined) decorators.push(body, ApiErrors(413, 415));
  return applyDecorators(...decorators);
}

/**
 * Describes an answer that is not JSON.
 * @param headers the description of each header
 */
export function content(
  type: string,
  headers: Readonly<Record<string, string>> = {},
): MethodDecorator {
  const schema = { type: 'string', ...(!type.startsWith('text/') && { format: 'binary' }) };
  return ApiResponse({
    status: 200,
    description: 'Success.',
    content: { [type]: { schema } },
    headers: describeHeaders(headers),
  });
}

export function describeHeaders(descriptions: Readonly<Record<string, string>>) {
  return Object.fromEntries(
    Object.entries(descriptions).map(([name, description]) => [
      name,
      { description, schema: { type: 'string' } },
    ]),
  );
}
