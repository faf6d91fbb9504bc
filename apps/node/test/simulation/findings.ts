import type { Journal } from '@quorate/raft-sim/parts';

export type Rule =
  | 'a write is applied twice'
  | 'a write has the wrong outcome'
  | 'a read is stale'
  | 'calls lose their order'
  | 'locks overlap'
  | 'a watch has a gap'
  | 'a minority fails a call'
  | 'a minority ends a lease'
  | 'a node fails'
  | 'an unexpected error'
  | 'no progress';

/** The longest delays during one fault and the recovery from it, in virtual milliseconds. */
export interface Episode {
  readonly fault: string;
  readonly target: 'leader' | 'follower';
  /** The terms up to that of the first new leader. Two or more show a split vote. */
  terms: number;
  callMs: number;
  /** The first call of a client that starts during the fault. */
  firstCallMs: number;
  /** A call of a client whose only URL is that of the affected node. */
  oneUrlMs: number;
  /** From the response to a write until a watch has its change. */
  watchMs: number;
}

export type Delay = Exclude<keyof Episode, 'fault' | 'target' | 'terms'>;

/** The broken rules and the measured delays of one run. */
export class Findings {
  /** The first violation of each rule. */
  readonly violations: Partial<Record<Rule, string>> = {};
  readonly episodes: Episode[] = [];
  /** null while no delay is promised, because the cluster starts or a majority may have failed. */
  episode: Episode | null = null;

  constructor(private readonly journal: Journal) {}

  add(rule: Rule, detail: string): void {
    this.journal.log('VIOLATED', () => `${rule}: ${detail}`);
    this.violations[rule] ??= `${detail}, at ${Math.round(this.journal.now)} ms`;
  }

  /** For what must not happen beside a failed minority. */
  addInEpisode(rule: Rule, detail: string): void {
    const { episode } = this;
    if (episode !== null) this.add(rule, `${detail} (${episode.fault}, ${episode.target})`);
  }

  begin(fault: string, target: Episode['target']): Episode {
    this.episode = { fault, target, terms: 0, callMs: 0, firstCallMs: 0, oneUrlMs: 0, watchMs: 0 };
    this.episodes.push(this.episode);
    return this.episode;
  }

  measure(kind: Delay, since: number): void {
    if (this.episode === null) return;
    this.episode[kind] = Math.max(this.episode[kind], Math.round(this.journal.now - since));
  }
}
