import { route, type RouterContext, type Services } from '@quorate/services';

/** Authorises and validates a request that bypasses the controllers, and calls the service of its route. */
export class RouterService {
  constructor(private readonly services: Services) {}

  route(context: RouterContext, request: Parameters<typeof route>[2]): ReturnType<typeof route> {
    return route(this.services, context, request);
  }
}
