import { QuorateError } from '@quorate/client';
import type { ErrorBody } from '@quorate/contract';

/** A request to a node or the supervisor failed, or was not answered. */
export class RequestFailure extends Error {
  override readonly name = 'RequestFailure';

  /** The origin that did not answer; null if there was an answer, or no request. */
  readonly unreached: string | null;

  /** @param status the HTTP status; null when no answer came */
  constructor(
    readonly status: number | null,
    readonly body: ErrorBody,
    { unreached = null, ...options }: ErrorOptions & { readonly unreached?: string | null } = {},
  ) {
    super(body.message, options);
    this.unreached = unreached;
  }
}

/** An error before any request was sent. */
function notSent(code: string, message: string): RequestFailure {
  const body = { code, message, outcome: 'not-applied', retryable: true, leader: null } as const;
  return new RequestFailure(null, body);
}

export const noMemberUp = (): RequestFailure => notSent('no-member-up', 'No member is up.');

export const noAddress = (node: string): RequestFailure =>
  notSent('no-address', `This page does not know the address of ${node}.`);

/** The kind of request. The outcome is shown only for changes. */
export type RequestKind = 'read' | 'change';

/** An error that the page shows. `t.failure.explain` describes it. */
export interface Problem {
  readonly asked: RequestKind;
  /** The error code of the contract; `page` for an error of this page. */
  readonly code: string;
  /** The original message. */
  readonly message: string;
  /** Whether the change may have taken effect; null without a request. */
  readonly outcome: ErrorBody['outcome'] | null;
  readonly retryable: boolean;
  /** The leader, if the answer names it. */
  readonly leader: string | null;
  /** The origin that did not answer; null for other errors. */
  readonly unreached: string | null;
}

export function problemOf(error: unknown, asked: RequestKind): Problem {
  if (error instanceof RequestFailure || error instanceof QuorateError) {
    const { body, unreached } =
      error instanceof RequestFailure ? error : { body: error, unreached: null };
    const { code, message, outcome, retryable, leader } = body;
    return { asked, code, message, outcome, retryable, leader: leader?.id ?? null, unreached };
  }
  const message = error instanceof Error ? error.message : String(error);
  const unknown = { outcome: null, retryable: false, leader: null, unreached: null } as const;
  return { asked, code: 'page', message, ...unknown };
}
