import type { Entry, LogIndex } from '@quorate/raft';
import { type CoreOptions, type Effects, EntryRun, type Input } from '@quorate/raft/internals';
import { BrokenCore, nothing, withCore } from './broken-core.js';
import { followersBehindTheMemory } from './conditions.js';
import type { Planted } from './planted.js';

/** Sends the first version of an entry that is on its disk, although a later write has replaced it. */
class SendsReplacedEntries extends BrokenCore {
  private readonly firstVersions = new Map<LogIndex, Entry>();

  constructor(options: CoreOptions) {
    super(options);
    this.raft.log.evicted.matches = () => true;
  }

  override step(now: number, input: Input): Effects {
    const effects = super.step(now, this.withFirstVersions(input));
    for (const entry of effects.write?.entries ?? []) {
      if (!this.firstVersions.has(entry.index)) this.firstVersions.set(entry.index, entry);
    }
    return effects;
  }

  private withFirstVersions(input: Input): Input {
    if (input.type !== 'entries-read' || 'error' in input.result) return input;
    const entries = [...input.result].map((entry) => this.firstVersions.get(entry.index) ?? entry);
    return { ...input, result: EntryRun.of(entries) };
  }
}

/** Does not notice that a read has failed, and waits for it for ever. */
class WaitsForAFailedRead extends BrokenCore {
  override step(now: number, input: Input): Effects {
    const hasFailed = input.type === 'entries-read' && 'error' in input.result;
    return super.step(now, hasFailed ? nothing : input);
  }
}

/** Faults of a leader that reads entries from its disk for a follower. */
export const catchingUpFaults: readonly Planted[] = [
  {
    name: 'sends-replaced-entries',
    what: 'reads entries from its disk that it has replaced since, and sends them',
    product: withCore(SendsReplacedEntries),
    breaks: ['goodMessages', 'logMatching', 'stateMachineSafety'],
    weather: followersBehindTheMemory,
  },
  {
    name: 'waits-for-a-failed-read',
    what: 'sends a follower nothing more after a failed read from its disk',
    product: withCore(WaitsForAFailedRead),
    breaks: ['liveness'],
    weather: followersBehindTheMemory,
  },
];
