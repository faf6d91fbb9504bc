import { parseAddress } from './address.js';
import { Backoff } from './backoff.js';
import type { SendResult } from './framed-socket.js';
import type { Lane } from './lane.js';
import type { HelloRefusal } from './handshake.js';
import type { LocalIdentity } from './hello-parts.js';
import { OutboundConnection } from './outbound-connection.js';
import type { TcpSettings } from './tcp-settings.js';
import type { PeerAddress, Received } from './transport.js';

export interface DialledLaneOwner {
  identity(): LocalIdentity;
  /** The address to dial now, `host:port`. */
  address(): string;
  /** The peer has accepted the connection. */
  answered(peer: LocalIdentity): void;
  /** A connection attempt failed. `refusal` is null if no node answered. */
  failed(refusal: HelloRefusal | null): void;
  /** An accepted connection has closed. */
  closed(): void;
  received(received: Received): void;
  /** `protocol` or `error` may have changed. */
  changed(): void;
}

/** One lane to one peer. While it is open, it dials again whenever the connection closes. */
export class DialledLane {
  private readonly backoff = new Backoff();
  private dialTimer: NodeJS.Timeout | undefined;
  private connection: OutboundConnection | null = null;
  private connectedSince = 0;
  private isOpen = false;
  /** The protocol version of the connection; null while there is none. */
  protocol: number | null = null;
  error: string | null = null;

  constructor(
    private readonly lane: Lane,
    private readonly peer: Omit<PeerAddress, 'address'>,
    private readonly settings: TcpSettings,
    private readonly owner: DialledLaneOwner,
  ) {}

  open(): void {
    if (this.isOpen) return;
    this.isOpen = true;
    this.dialIn(0);
  }

  close(reason: string): void {
    this.isOpen = false;
    clearTimeout(this.dialTimer);
    this.connection?.close(reason);
    this.connection = null;
    this.protocol = null;
    this.error = null;
  }

  send(frame: Buffer): SendResult {
    if (this.connection === null) return 'closed';
    const result = this.connection.send(frame);
    if (result === 'dropped') {
      const { maxBufferedBytes } = this.settings.limits;
      this.changed(
        `the send buffer of the ${this.lane} lane is full (${maxBufferedBytes} bytes): messages are dropped`,
      );
    }
    return result;
  }

  keepAlive(): void {
    this.connection?.keepAlive();
  }

  private dialIn(delayMs: number): void {
    this.dialTimer = setTimeout(() => this.dial(), delayMs);
  }

  private dial(): void {
    const { id, incarnation } = this.peer;
    const address = this.owner.address();
    const target = parseAddress(address);
    if (target === null) return this.failed(`${address} is not host:port`);
    const from = this.owner.identity();
    const { clusterId } = from;
    if (clusterId === null) return this.failed(`${from.nodeId} belongs to no cluster yet`);
    const { protocols } = this.settings;
    const hello = { protocols, lane: this.lane, from, to: { nodeId: id, incarnation } };
    const connection = new OutboundConnection(target, hello, this.settings, {
      welcomed: ({ welcome, protocol }) => {
        this.connectedSince = performance.now();
        this.protocol = protocol;
        this.owner.answered(welcome);
        this.changed(null);
      },
      received: (traced, protocol) =>
        this.owner.received({ from: id, incarnation, clusterId, protocol, ...traced }),
      drained: () => this.changed(null),
      closed: (reason, refusal) => {
        if (this.connection !== connection) return;
        if (this.protocol === null) this.owner.failed(refusal);
        else this.owner.closed();
        this.failed(reason);
      },
    });
    this.connection = connection;
  }

  private failed(error: string): void {
    const lastedMs = performance.now() - this.connectedSince;
    if (this.protocol !== null) this.backoff.connectionLasted(lastedMs);
    this.connection = null;
    this.protocol = null;
    this.dialIn(this.backoff.delayMs());
    this.changed(error);
  }

  private changed(error: string | null): void {
    this.error = error;
    this.owner.changed();
  }
}
