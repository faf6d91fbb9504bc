import type { FaultContext } from '../faults/fault.js';
import { type Rule, rules } from '../oracles/rules.js';
import type { DistantLinks } from './distant-links.js';

export const stepMs = 60_000;

/** A scenario between distant nodes, whose steps must end, and whose costs are limited. */
export abstract class DistantTrial {
  constructor(
    protected readonly context: FaultContext,
    protected readonly links: DistantLinks,
  ) {}

  protected async until(what: string, holds: () => boolean): Promise<void> {
    const { cluster } = this.context;
    await cluster.wait(stepMs, holds);
    if (!holds()) cluster.world.journal.violate(rules.liveness, `not within ${stepMs} ms: ${what}`);
  }

  protected limit(rule: Rule, what: string, cost: number, most: number): void {
    const { journal } = this.context.cluster.world;
    const detail = `${what}: ${Number(cost.toFixed(2))}`;
    journal.log('COST', () => detail);
    if (cost > most) journal.violate(rule, `${detail}, but at most ${most} are allowed`);
  }
}
