import type { Rule } from './findings.js';

export interface PlantedBug {
  readonly rule: Rule;
  /** A piece of the built client, and what replaces it. */
  readonly edit: readonly [right: string, wrong: string];
}

/** Bugs in the client that the simulation must find. */
export const plantedBugs: Record<string, PlantedBug> = {
  'a retried write gets a new sequence number': {
    rule: 'a write is applied twice',
    edit: ["=== 'get' || operation.session !== undefined", "=== 'get'"],
  },
  'a call does not wait for the earlier calls on its key': {
    rule: 'calls lose their order',
    edit: ['if (!call.isOrdered)', 'if (true)'],
  },
  'a holder trusts its lease for longer than the TTL': {
    rule: 'locks overlap',
    edit: ['const trustedShare = 0.9;', 'const trustedShare = 1.5;'],
  },
  'a watch resumes one entry too late': {
    rule: 'a watch has a gap',
    edit: ['cursorText(after)', 'cursorText({ ...after, index: after.index + 1 })'],
  },
};
