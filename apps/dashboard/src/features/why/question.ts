import type { Health } from '../../history/cluster/verdict.js';

/** The questions that the page can answer. */
export type Question =
  | { readonly kind: 'no-leader' }
  | { readonly kind: 'at-risk' }
  | { readonly kind: 'change' }
  | { readonly kind: 'behind'; readonly node: string }
  /** Asks about the entry at an index; null stands for the oldest entry that is not committed. */
  | { readonly kind: 'pending'; readonly index: number | null }
  /** Asks about a change of the membership, which the code of its error identifies. */
  | { readonly kind: 'refused'; readonly code: string; readonly node: string | null };

/** The question about a verdict; null if there is nothing to explain. */
export function questionAbout(health: Health): Question | null {
  switch (health) {
    case 'healthy':
    case 'at-risk':
    case 'full':
    case 'unknown':
    case 'no-quorum-seen':
      return { kind: 'at-risk' };
    case 'no-leader':
    case 'quorum-lost':
      return { kind: 'no-leader' };
    default:
      return null;
  }
}

/** In the notation of the address: `no-leader`, `behind:n3`, `pending:42`, `refused:last-voter:n3`. */
export function questionText(question: Question): string {
  const { kind } = question;
  switch (kind) {
    case 'behind':
      return `${kind}:${question.node}`;
    case 'pending':
      return question.index === null ? kind : `${kind}:${question.index}`;
    case 'refused':
      return [kind, question.code, ...(question.node === null ? [] : [question.node])].join(':');
    default:
      return kind;
  }
}

/** @returns null for an unknown question */
export function questionOf(text: string): Question | null {
  const [kind, subject, node] = text.split(':');
  switch (kind) {
    case 'no-leader':
    case 'at-risk':
    case 'change':
      return { kind };
    case 'behind':
      return subject ? { kind, node: subject } : null;
    case 'pending':
      if (subject === undefined) return { kind, index: null };
      return /^\d+$/.test(subject) ? { kind, index: Number(subject) } : null;
    case 'refused':
      return subject ? { kind, code: subject, node: node ?? null } : null;
    default:
      return null;
  }
}
