import type { KnownNode } from './known-node.js';
import type { Router } from './router.js';

/** Makes one attempt, always at the same node. */
export function nodeRouter(node: KnownNode): Router {
  return {
    outageCause: null,
    async deliver(calls, _target, attempt) {
      const open = calls.filter(({ isOpen }) => isOpen);
      if (open.length === 0) return;
      const control = new AbortController();
      Promise.any(open.map(({ result }) => result)).catch(() => control.abort());
      for (const call of open) call.url = node.url;
      try {
        await attempt(node, control.signal, open);
      } catch (error) {
        for (const call of open) call.attemptFailed(error);
      }
      for (const call of open) if (call.failure !== null) call.reject(call.failure);
    },
  };
}
