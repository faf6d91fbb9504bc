import { Injectable } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import { channelPath } from '@quorate/contract';
import { badRequest, errorBody, HttpError } from '@quorate/http';
import { routes as allRoutes } from '@quorate/services/routes';
import type { FastifyInstance, FastifyRequest, RouteOptions } from 'fastify';
import { settingsOf } from './route-settings.js';

const knownMethods = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS', 'TRACE'];

/** The route of all requests that have no other. */
export const anyPath = '/*';

/** Knows the methods of each path. */
@Injectable()
export class AllowedMethods {
  readonly #routes: RouteOptions[] = [];

  constructor({ httpAdapter }: HttpAdapterHost) {
    httpAdapter.getInstance<FastifyInstance>().addHook('onRoute', (route) => {
      if (route.url !== anyPath) this.#routes.push(route);
    });
  }

  /** The answer 405 with the methods that the path has, 404 if it has none, or 400 for the path of channels. */
  refusal({ method, url }: FastifyRequest): HttpError {
    const [sent = ''] = url.split(/[?#]/, 1);
    // A path has several spellings: `/%73et` is `/set`. The router has refused invalid escapes.
    const path = decodeURI(sent);
    if (path === channelPath) {
      return badRequest(
        `${channelPath} is a WebSocket, and this request has no upgrade. A proxy must forward the headers Upgrade and Connection.`,
      );
    }
    const routes = this.#routes.filter((route) => matches(path, route.url));
    const allow = knownMethods
      .filter((each) => routes.some((route) => allows(route, each)))
      .join(', ');
    if (allow === '') {
      // Only the routes of the store can be missing from a node.
      const isOfStore = Object.values(allRoutes).some(({ at }) =>
        matches(path, at.replace(/^\w+ /, '')),
      );
      const cause = isOfStore
        ? `This node runs a custom state machine, and has no key-value store, which ${sent} needs.`
        : `There is no route ${sent}.`;
      return new HttpError(404, errorBody('not-found', `${cause} GET /docs shows all routes.`));
    }
    const message = `${sent} does not support the method ${method}. Use ${allow}.`;
    return new HttpError(405, errorBody('method-not-allowed', message), { headers: { allow } });
  }
}

/** @param pattern the path of a route, for example `/members/:id` or `/kv/*` */
function matches(path: string, pattern: string): boolean {
  const expression = pattern.replaceAll('.', '\\.').replaceAll(/:\w+/g, '[^/]+').replace('*', '.*');
  return new RegExp(`^${expression}$`, 's').test(path);
}

function allows(route: RouteOptions, method: string): boolean {
  if (method === 'HEAD' && settingsOf(route).changesState === true) return false;
  return [route.method].flat().includes(method);
}
