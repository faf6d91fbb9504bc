import { Timeline } from '@quorate/raft-sim/parts';

/** Lets a simulation run only as far as the page wants, although `simulate` runs its time itself. */
export class PacedTimeline extends Timeline {
  #limit = 0;
  #continueRun: () => void = () => undefined;
  #reachedLimit: () => void = () => undefined;
  #hasStopped = false;

  /**
   * @param settled see `Timeline`
   * @param isBroken whether a rule is broken. Time stops there for ever, so that the page shows this moment.
   */
  constructor(
    settled: (() => Promise<void>) | undefined,
    private readonly isBroken: () => boolean,
  ) {
    super(settled);
  }

  get isOver(): boolean {
    return this.#hasStopped;
  }

  /** Lets time pass until `moment`. Resolves there, or earlier if the run is over. */
  async paceTo(moment: number): Promise<void> {
    if (this.#hasStopped || moment < this.#limit) return;
    this.#limit = moment;
    await new Promise<void>((resolve) => {
      this.#reachedLimit = resolve;
      this.#continueRun();
    });
  }

  /** The simulation has ended. */
  stop(): void {
    this.#hasStopped = true;
    this.#reachedLimit();
  }

  override async runUntil(end: number, isOver: () => boolean): Promise<void> {
    for (;;) {
      const to = Math.min(end, this.#limit);
      await super.runUntil(to, isOver);
      if (this.isBroken()) {
        this.stop();
        await new Promise(() => undefined);
      }
      if (isOver() || to === end) return;
      if (to < this.#limit) continue;
      const raised = new Promise<void>((resolve) => (this.#continueRun = resolve));
      this.#reachedLimit();
      await raised;
    }
  }
}
