import { type RequestKind, type Problem, problemOf } from '../../../api/failure.js';

/** Work of many requests, which can be stopped between them. */
export class Job {
  state = $state<'ready' | 'running' | 'done' | 'stopped' | 'failed'>('ready');
  /** What the latest step has yielded. */
  progress = $state(0);
  problem = $state.raw<Problem | null>(null);

  get isRunning(): boolean {
    return this.state === 'running';
  }

  async run(steps: AsyncIterable<number>, kind: RequestKind): Promise<void> {
    this.state = 'running';
    try {
      for await (const progress of steps) {
        this.progress = progress;
        if (!this.isRunning) return;
      }
      this.state = 'done';
    } catch (error) {
      this.problem = problemOf(error, kind);
      this.state = 'failed';
    }
  }

  readonly stop = (): void => {
    if (this.isRunning) this.state = 'stopped';
  };
}
