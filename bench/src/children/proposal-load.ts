import { createHistogram } from 'node:perf_hooks';

/** Keeps a constant number of proposals outstanding, and counts those that were committed and applied. */
export class ProposalLoad {
  private done = 0;
  /** Latencies of all proposals, in microseconds. */
  private readonly latencies = createHistogram();

  constructor(
    private readonly propose: () => Promise<unknown>,
    private readonly outstanding: number,
  ) {}

  async run(until: { readonly seconds: number } | { readonly commands: number }) {
    const startedAt = performance.now();
    const isOver =
      'seconds' in until
        ? (now: number) => now - startedAt >= until.seconds * 1000
        : () => this.done >= until.commands;
    await Promise.all(Array.from({ length: this.outstanding }, () => this.caller(isOver)));
    const seconds = (performance.now() - startedAt) / 1000;
    return {
      rate: this.done / seconds,
      p50: this.latencies.percentile(50) / 1000,
      p99: this.latencies.percentile(99) / 1000,
    };
  }

  /** Must do little work of its own, because it runs in the leader's thread. */
  private async caller(isOver: (now: number) => boolean): Promise<void> {
    for (let startedAt = performance.now(); !isOver(startedAt);) {
      await this.propose();
      const endedAt = performance.now();
      this.done += 1;
      this.latencies.record(Math.ceil((endedAt - startedAt) * 1000));
      startedAt = endedAt;
    }
  }
}
