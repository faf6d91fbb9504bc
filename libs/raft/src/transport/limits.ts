/** Limits of a TCP transport. */
export interface TcpLimits {
  /**
   * Bytes of one message. A larger message is not sent, and a connection that receives one is closed. Default
   * 16 MiB.
   */
  readonly maxMessageBytes: number;
  /** Bytes in the send buffer of one connection. When it is full, messages are dropped. Default 32 MiB. */
  readonly maxBufferedBytes: number;
  /** Accepted connections at the same time. Each peer needs two. Further ones are closed. Default 128. */
  readonly maxConnections: number;
  /**
   * Accepted connections whose other side has not identified itself yet. If there are more, the oldest of
   * them is closed. Default 32.
   */
  readonly maxHandshakes: number;
  /**
   * Milliseconds for connecting and the handshake. The listening side allows the same time in addition for the TLS handshake. Default
   * 2000.
   */
  readonly handshakeMs: number;
  /** Milliseconds between two keep-alives. Default 1000. */
  readonly keepAliveMs: number;
}

/** Largest payload of a hello, of its answer, and of a response. */
export const SHORT_FRAME_BYTES = 64 * 1024;

/** Frames of at least this size are sent at once, not together with others. */
export const LARGE_FRAME_BYTES = 32 * 1024;

/** The part of `SHORT_FRAME_BYTES` that the identity of a node may use. */
export const MAX_IDENTITY_BYTES = 60 * 1024;

/** After this many keep-alives without any bytes from the other side, the connection is closed. */
export const MISSED_KEEP_ALIVES = 5;

/**
 * If a frame is not complete after this many keep-alives, the connection is closed. The checksum does not
 * cover the length, so after a corrupted length the parser would wait for the end of the frame forever.
 */
export const SLOWEST_FRAME_KEEP_ALIVES = 30;

export const defaultTcpLimits: TcpLimits = {
  maxMessageBytes: 16 * 1024 * 1024,
  maxBufferedBytes: 32 * 1024 * 1024,
  maxConnections: 128,
  maxHandshakes: 32,
  handshakeMs: 2000,
  keepAliveMs: 1000,
};
