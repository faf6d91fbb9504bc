import type { Socket } from 'node:net';
import { MalformedMessageError } from '../codec/malformed.js';
import { isResponse } from '../core/message.js';
import { frameOf, readMessageFrame } from './frame.js';
import type { TracedMessage } from './frame.js';
import { FramedSocket } from './framed-socket.js';
import type { SendResult } from './framed-socket.js';
import { decodeHello, encodeAnswer, judgeHello, refuse } from './handshake.js';
import type { Dialer, Hello, Probe, Verdict } from './handshake.js';
import type { Lane } from './lane.js';
import type { LocalIdentity, HelloTarget } from './hello-parts.js';
import { isTemporary, refuseCopies } from './peer-directory.js';
import type { PeerDirectory } from './peer-directory.js';
import type { TcpSettings } from './tcp-settings.js';
import { certificateProblem } from './tls/certificate-problem.js';

/** The node that dialled, and the protocol version of the connection. */
export interface Caller {
  readonly dialer: Dialer;
  readonly lane: Lane;
  readonly protocol: number;
}

export interface InboundOwner {
  identity(): LocalIdentity;
  greeted(from: LocalIdentity, to: HelloTarget | null): void;
  readonly directory: PeerDirectory | undefined;
  accepted(caller: Caller): void;
  received(caller: Caller, traced: TracedMessage): void;
  /** The connection closed before a hello was accepted. Not called after a probe or a temporary refusal. */
  refused(reason: string): void;
  /** The connection closed after `accepted`. `broken`: because of invalid bytes from the other side. */
  disconnected(caller: Caller, reason: string, broken: boolean): void;
}

/** One accepted connection: it receives the requests of a peer and sends back the responses. */
export class InboundConnection {
  private readonly framed: FramedSocket;
  /** null until a hello is accepted. */
  private caller: Caller | null = null;
  /** It answered a probe or a temporary refusal, so its end is not reported. */
  private isDone = false;

  constructor(
    private readonly socket: Socket,
    private readonly settings: TcpSettings,
    private readonly owner: InboundOwner,
  ) {
    this.framed = new FramedSocket(socket, settings, {
      frame: (payload) => {
        if (this.caller === null) this.hello(decodeHello(payload));
        else this.request(this.caller, payload);
      },
      drained: () => undefined,
      closed: (reason, broken) => this.closed(reason, broken),
    });
  }

  send(frame: Buffer): SendResult {
    return this.framed.send(frame);
  }

  keepAlive(): void {
    if (this.caller !== null) this.framed.keepAlive();
  }

  close(reason: string): void {
    this.framed.close(reason);
  }

  private hello(hello: Hello): void {
    const verdict = this.judge(hello);
    if (verdict.type === 'refused') {
      const { refusal } = verdict;
      this.isDone = isTemporary(refusal);
      this.framed.finish(frameOf(encodeAnswer({ refusal })), refusal.message);
      return;
    }
    const { protocol } = verdict;
    const welcome = frameOf(encodeAnswer({ welcome: this.owner.identity(), protocol }));
    if (verdict.type === 'probe') {
      this.isDone = true;
      this.framed.finish(welcome, 'probe answered');
      return;
    }
    this.caller = { dialer: verdict.dialer, lane: hello.lane, protocol };
    this.framed.handshakeDone();
    this.framed.allowRequests();
    this.framed.send(welcome);
    this.owner.accepted(this.caller);
  }

  private judge(hello: Hello): Verdict | Probe {
    const problem = certificateProblem(this.socket, hello.from.nodeId);
    if (problem !== null) return refuse('certificate-mismatch', problem);
    this.owner.greeted(hello.from, hello.to);
    const verdict = judgeHello(this.owner.identity(), this.settings.protocols, hello);
    return refuseCopies(verdict, this.owner.directory);
  }

  private request(caller: Caller, payload: Buffer): void {
    const traced = readMessageFrame(payload);
    if (isResponse(traced.message)) {
      throw new MalformedMessageError(`received ${traced.message.type} instead of a request`);
    }
    this.owner.received(caller, traced);
  }

  private closed(reason: string, broken: boolean): void {
    if (this.caller !== null) this.owner.disconnected(this.caller, reason, broken);
    else if (!this.isDone) this.owner.refused(reason);
  }
}
