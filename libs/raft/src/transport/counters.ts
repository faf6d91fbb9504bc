/** Counts since the transport was created. */
export interface TransportCounters {
  messagesSent: number;
  messagesReceived: number;
  /** Bytes of frames, handshakes and keep-alives, without the overhead of TLS. */
  bytesSent: number;
  bytesReceived: number;
  /** Messages that were not sent because a limit was reached. */
  dropped: number;
  /** Connections that were rejected, or that closed before the other side had identified itself. */
  refused: number;
  /** Connections that were closed because of invalid bytes from the other side. */
  brokenFrames: number;
}

export function newCounters(): TransportCounters {
  return {
    messagesSent: 0,
    messagesReceived: 0,
    bytesSent: 0,
    bytesReceived: 0,
    dropped: 0,
    refused: 0,
    brokenFrames: 0,
  };
}
