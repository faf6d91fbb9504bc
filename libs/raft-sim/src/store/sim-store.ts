import { KvStateMachine } from '@quorate/kv';
import { Budget, History, type Watch, WatchHub, watchTickMs } from '@quorate/services';
import type { Process } from '../world/world.js';

/** About 25 changes, so that watchers often resume near the oldest one. */
const historyBytes = 5000;

/** The product's store and its watches, on a simulated node. Planted faults extend it. */
export class SimStore extends KvStateMachine {
  /** null until the first watch. The hub needs no host before that. */
  private process: Process | null = null;
  protected readonly hub = new WatchHub(
    this,
    new History(this, historyBytes),
    {
      now: () => this.process?.lifetime.now ?? 0,
      soon: (task) => void this.process?.lifetime.setTimer(0, task),
      appliedIndex: () => this.process?.raft.marks.applied ?? 0,
    },
    new Budget(Infinity),
  );

  runsIn(process: Process): void {
    if (this.process !== null) return;
    this.process = process;
    const tick = () => {
      this.hub.tick();
      process.lifetime.setTimer(watchTickMs, tick);
    };
    tick();
  }

  open(...[request, sink]: Parameters<WatchHub['open']>): Watch {
    return this.hub.open(request, sink);
  }
}
