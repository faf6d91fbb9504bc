/** The part of `RequestInit` that the client uses. */
export interface Outgoing {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array<ArrayBuffer> | null;
  readonly signal: AbortSignal;
  readonly redirect: 'manual';
}

/** The part of a `Response` that the client needs for an answer that it reads whole. */
export interface WholeResponse extends Pick<Response, 'ok' | 'status' | 'text' | 'arrayBuffer'> {
  readonly headers: Pick<Headers, 'get'>;
}

/** Sends one request, and fails like `fetch`, which is a transport itself. */
export type Transport<A extends WholeResponse = WholeResponse> = (
  url: string,
  request: Outgoing,
) => Promise<A>;
