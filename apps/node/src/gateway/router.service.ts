import { route, type Sender, type Services } from '@quorate/services';

/** Authorises and validates a request that bypasses the controllers, and calls the service of its route. */
export class RouterService {
  constructor(private readonly services: Services) {}

  route(request: Parameters<typeof route>[1], sender: Sender): ReturnType<typeof route> {
    return route(this.services, request, sender);
  }
}
