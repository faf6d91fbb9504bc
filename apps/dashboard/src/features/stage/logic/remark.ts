import type { FaultEffect, FaultRequest } from '@quorate/contract';
import type { ProcessEvent } from '../../../history/timeline/process-events.js';

/** What a remark is about. `i18n` has a sentence for each kind. */
export type RemarkContent =
  /** A process was started, killed, paused, … */
  | { readonly kind: 'process'; readonly node: string; readonly what: ProcessEvent['what'] }
  /** An election timeout ran out, and the node asks for pre-votes. */
  | {
      readonly kind: 'asks';
      readonly node: string;
      /** null where none was known. */
      readonly leader: string | null;
      /** As `timeout`, `disconnected`, `transfer`. */
      readonly cause: string | null;
      /** How long the leader had been silent, ms; null if unknown. */
      readonly silentMs: number | null;
    }
  | { readonly kind: 'campaigns'; readonly node: string; readonly term: number }
  | {
      readonly kind: 'refused';
      readonly voter: string;
      readonly candidate: string;
      readonly refusal: string;
      readonly preVote: boolean;
    }
  | {
      readonly kind: 'won';
      readonly node: string;
      readonly term: number;
      readonly votes: number;
      readonly voters: number;
    }
  | { readonly kind: 'not-elected'; readonly node: string }
  | {
      readonly kind: 'stepped-down';
      readonly node: string;
      readonly term: number;
      readonly reason: string;
    }
  | {
      readonly kind: 'follows';
      readonly node: string;
      readonly leader: string;
      readonly term: number;
    }
  /** A leader committed these entries, all within a second. */
  | {
      readonly kind: 'committed';
      readonly leader: string;
      readonly from: number;
      readonly to: number;
    }
  | {
      readonly kind: 'fault';
      readonly node: string;
      readonly peer: string;
      readonly direction: FaultRequest['direction'];
      readonly effect: FaultEffect;
      readonly healed: boolean;
    }
  | {
      readonly kind: 'members';
      readonly joined: readonly string[];
      readonly removed: readonly string[];
      readonly promoted: readonly string[];
      readonly demoted: readonly string[];
    };

/** One sentence of the commentary, and when it became true, page time. */
export interface Remark {
  readonly key: string;
  readonly t: number;
  readonly content: RemarkContent;
}
