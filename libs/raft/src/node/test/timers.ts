import type { Command, LogPlace } from '../../replica/state-machine.js';
import { Deadlines } from '../../replica/time/deadlines.js';
import { KeptWords } from './snapshots.js';

/** The command `name ms` sets a deadline, and `name ms count` sets many. Notes everything that it learns. */
export class Timers extends KeptWords {
  readonly raftExtensions = this;
  readonly deadlines = new Deadlines();
  readonly ends = new Map<string, { readonly index: number; readonly at: number }>();

  constructor(
    readonly features: readonly string[] = [],
    private readonly now = () => 0,
  ) {
    super();
  }

  override apply(command: Pick<Command, 'data'>): number {
    const [name = '', ms, count = 1] = Buffer.from(command.data).toString().split(' ');
    for (let i = 0; ms !== undefined && i < Number(count); i++) {
      this.deadlines.set(i === 0 ? name : `${name}${i}`, Number(ms));
    }
    return super.apply(command);
  }

  expired(names: Iterable<string>, { index }: LogPlace): void {
    for (const name of names) this.ends.set(name, { index, at: this.now() });
  }

  sessionEnded(session: number, at: LogPlace): void {
    this.expired([`session ${session}`], at);
  }

  clusterReplaced(): void {
    this.list.push('replaced');
  }
}
