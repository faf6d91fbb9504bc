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

/** Ignores all reads after one has failed, so its followers wait for ever. */
class GivesUpAfterAFailedRead extends BrokenCore {
  private hasFailed = false;

  override step(now: number, input: Input): Effects {
    if (input.type !== 'entries-read') return super.step(now, input);
    this.hasFailed ||= 'error' in input.result;
    return super.step(now, this.hasFailed ? nothing : input);
  }
}

/** Faults of a leader that reads entries from its disk for a follower. */
export const catchingUpFaults: readonly Planted[] = [
  {
    name: 'sends-replaced-entries',
    what: 'reads entries from its disk that it has replaced since, and sends them',
    product: withCore(SendsReplacedEntries),
    breaks: ['wireForm', 'goodMessages', 'logMatching', 'stateMachineSafety'],
    weather: followersBehindTheMemory,
  },
  {
    name: 'gives-up-after-a-failed-read',
    what: 'ignores all reads from its disk after one has failed',
    product: withCore(GivesUpAfterAFailedRead),
    breaks: ['liveness'],
    weather: {
      ...followersBehindTheMemory,
      faults: { kinds: ['isolate', 'disk-failure'], everyMs: [0, 200] },
    },
  },
];
