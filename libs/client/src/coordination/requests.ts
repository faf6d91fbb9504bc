import type { HttpRequest, Schema } from '../http/endpoint.js';
import type { CallTerms } from '../routing/call.js';
import { callAlone, type Router } from '../routing/router.js';

/** Sends the requests of leases and locks. None of them does harm if it arrives twice, so they need no session. */
export class Requests {
  constructor(
    private readonly router: Router,
    private readonly timeoutMs: number,
  ) {}

  /** `sentAt` is the time of `performance.now()` at which the answered attempt began. */
  send<T>(
    request: HttpRequest,
    schema: Schema<T>,
    terms: Partial<CallTerms> = {},
  ): Promise<{ answer: T; sentAt: number }> {
    // A lease or a grant that the caller never learns of ends without any effect, so it leaves no outcome in doubt.
    const effect = request.method === 'DELETE' ? 'idempotent-write' : 'read';
    const allTerms = { timeoutMs: this.timeoutMs, signal: undefined, ...terms };
    return callAlone(this.router, { target: 'leader', effect }, allTerms, async (node, signal) => {
      const sentAt = performance.now();
      return { answer: await node.ifUpgraded(node.json(request, schema, signal)), sentAt };
    });
  }
}
