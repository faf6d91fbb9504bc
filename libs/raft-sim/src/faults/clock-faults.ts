import { type FaultsByKind, victim } from './fault.js';

export const clockFaults = {
  /** The monotonic clock of a process runs too fast or too slowly. */
  'clock-drift': {
    lastsMs: [500, 10_000],
    inject(context) {
      const { lifetime } = victim(context);
      if (lifetime === null) return null;
      lifetime.drift(context.random.between([0.95, 1.05]));
      return () => lifetime.drift(1);
    },
  },

  /**
   * Sets the wall clock forward or back, by up to a day. Not while the machine sleeps: its monotonic clock is
   * stopped then, and with a changed wall clock no node could detect that time has passed.
   */
  'clock-jump': {
    lastsMs: [0, 0],
    inject(context) {
      const { random } = context;
      const { lifetime } = victim(context);
      if (lifetime === null || lifetime.isAsleep) return null;
      const farthestMs = random.pick([100, 1000, 60_000, 86_400_000]);
      lifetime.setWall(random.between([-farthestMs, farthestMs]));
      return () => undefined;
    },
  },

  /** The machine sleeps. Its monotonic clock stops. */
  sleep: {
    lastsMs: [50, 6000],
    inject(context) {
      const node = victim(context);
      const { lifetime } = node;
      if (lifetime?.isAwake !== true) return null;
      node.pause();
      lifetime.drift(0);
      return () => {
        lifetime.drift(1);
        if (node.lifetime === lifetime) node.resume();
      };
    },
  },
} satisfies FaultsByKind;
