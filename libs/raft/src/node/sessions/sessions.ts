import { checkOptions, type OptionNames } from '../../check-options.js';
import { RaftError } from '../../errors.js';
import type { CallTerms } from '../../driver/calls/call.js';
import type { Caller } from '../../driver/calls/caller.js';
import type { Features } from '../../cluster/features.js';
import { callOptions } from '../../driver/validate-options.js';
import type { CallOptions, Clock } from '../../driver/options.js';
import { checkCounter, checkKey, checkTtl } from '../../driver/settings.js';
import { newClaimant, onceFeature } from '../../replica/sessions/claims.js';
import { Session, type SessionOptions, type SessionPlace } from './session.js';
import type { SessionEntry } from '../../replica/sessions/session-entry.js';
import { defaultTtlMs } from '../../replica/sessions/session-rules.js';

const sessionOptions: OptionNames<SessionOptions> = {
  ttlMs: true,
  owner: 'internal',
  ...callOptions,
};
const placeFields: OptionNames<SessionPlace> = { id: true, nextSequence: true, ttlMs: true };

/** The sessions that clients use through this node. */
export class Sessions<Result> {
  private readonly used = new Set<Session<Result>>();
  private isClosed = false;

  constructor(
    private readonly caller: Caller<Result>,
    private readonly clock: Clock,
  ) {}

  /** If the registration has to be sent twice, it may open a second session. That one is unused and expires. */
  async open(options: SessionOptions): Promise<Session<Result>> {
    checkOptions('openSession', options, sessionOptions);
    const { ttlMs = defaultTtlMs, owner } = options;
    checkTtl(ttlMs);
    if (owner !== undefined) checkKey(owner);
    const terms = this.caller.begin(options);
    const { index } = await this.caller.appendOnce({ type: 'register', ttlMs, owner }, terms);
    return this.resume({ id: index, nextSequence: 1, ttlMs });
  }

  /** @throws RaftError `invalid-argument` */
  resume(place: SessionPlace): Session<Result> {
    checkOptions('session', place, placeFields);
    checkCounter('id', place.id);
    checkCounter('nextSequence', place.nextSequence);
    if (place.ttlMs !== undefined) checkTtl(place.ttlMs);
    const ended = (session: Session<Result>) => void this.used.delete(session);
    const session = new Session(this.caller, this.clock, place, ended);
    this.used.add(session);
    if (this.isClosed) session.stop();
    return session;
  }

  /** See `RaftNode.once`. */
  async claim(key: string, options: CallOptions, features: Features): Promise<boolean> {
    checkKey(key);
    checkOptions('once', options, callOptions);
    const terms = this.caller.begin(options);
    await features.require(onceFeature, options);
    return this.wins({ type: 'claim', key, claimant: newClaimant() }, terms);
  }

  /** Appends a claim, and returns whether it has succeeded. */
  async wins(
    claim: Extract<SessionEntry, { type: 'claim' | 'run' }>,
    terms: CallTerms,
  ): Promise<boolean> {
    try {
      await this.caller.appendOnce(claim, terms);
      return true;
    } catch (error) {
      if (error instanceof RaftError && error.code === 'key-reused') return false;
      throw error;
    }
  }

  /** Stops all keep-alives, because this node is closing. */
  close(): void {
    this.isClosed = true;
    for (const session of this.used) session.stop();
  }
}
