import assert from 'node:assert/strict';
import type { NodeId } from '../../core/entry.js';
import type { HelloTarget, LocalIdentity } from '../../transport/hello-parts.js';
import type {
  PeerAddress,
  PeerState,
  Received,
  Transport,
  TransportHandler,
} from '../../transport/transport.js';
import { eventually } from '../eventually.js';
import type { SuiteCase } from '../suite.js';

/**
 * Makes a transport for the node with this id. It gets a new address, or the given one, which a closed transport
 * used before. All transports of one test can reach each other. The suite calls `listen`.
 */
export type NewTransport = (nodeId: NodeId, address?: string) => Transport;

export interface NodeOptions {
  /** Default `c1`; null for a blank node. */
  readonly clusterId?: string | null;
  readonly incarnation?: string;
  readonly address?: string;
}

/** The nodes of one test. */
class Group {
  private readonly started: Recorder[] = [];

  constructor(private readonly make: NewTransport) {}

  async start(nodeId: NodeId, options: NodeOptions = {}): Promise<Recorder> {
    const { clusterId = 'c1', incarnation = `${nodeId}-a`, address } = options;
    const attributes = { http: `http://${nodeId}:8000` };
    const identity = { nodeId, incarnation, clusterId, attributes };
    const node = new Recorder(this.make(nodeId, address), identity);
    this.started.push(node);
    node.address = await node.transport.listen(node);
    return node;
  }

  async startAll<const Ids extends readonly NodeId[]>(
    ...ids: Ids
  ): Promise<{ [At in keyof Ids]: Recorder }> {
    const nodes = await Promise.all(ids.map((id) => this.start(id)));
    return nodes as { [At in keyof Ids]: Recorder };
  }

  async connect(from: Recorder, to: Recorder): Promise<void> {
    from.transport.setPeers([to.asPeer()]);
    await from.reports(to.self.nodeId, 'connected');
  }

  async close(): Promise<void> {
    await Promise.all(this.started.map(({ transport }) => transport.close()));
  }
}

/** A test with its own nodes, which are closed at the end. */
export function testCase(
  name: string,
  run: (group: Group) => Promise<void>,
): SuiteCase<NewTransport> {
  return {
    name,
    run: async (make) => {
      const group = new Group(make);
      try {
        await run(group);
      } finally {
        await group.close();
      }
    },
  };
}

/** A node that only records the callbacks of its transport. */
export class Recorder implements TransportHandler {
  readonly messages: Received[] = [];
  readonly disconnects: NodeId[] = [];
  readonly refusals: string[] = [];
  readonly greetings: string[] = [];
  readonly states: (PeerState & { readonly peer: NodeId })[] = [];
  dialer: LocalIdentity | undefined;
  address = '';
  whenReceived: (() => void) | undefined;
  whenDown: (() => void) | undefined;

  constructor(
    readonly transport: Transport,
    public self: LocalIdentity,
  ) {}

  identity(): LocalIdentity {
    return this.self;
  }

  received(received: Received): void {
    this.messages.push(received);
    this.whenReceived?.();
  }

  greeted(from: LocalIdentity, to: HelloTarget | null): void {
    const { nodeId, clusterId } = (this.dialer = from);
    if (to) this.greetings.push(`${nodeId} of ${clusterId} expects ${to.nodeId} ${to.incarnation}`);
  }

  disconnected(peer: NodeId): void {
    this.disconnects.push(peer);
  }

  refused(_remote: string, reason: string): void {
    this.refusals.push(reason);
  }

  peerState(peer: NodeId, state: PeerState): void {
    this.states.push({ peer, ...state });
    if (!state.connected) this.whenDown?.();
  }

  asPeer(over: Partial<PeerAddress> = {}): PeerAddress {
    const { nodeId, incarnation } = this.self;
    return { id: nodeId, address: this.address, incarnation, ...over };
  }

  stateOf(peer: NodeId): PeerState {
    const unknown = { connected: false, error: null, protocol: null };
    return this.states.findLast((state) => state.peer === peer) ?? unknown;
  }

  reports(peer: NodeId, state: 'connected' | 'disconnected'): Promise<void> {
    const text = `expected ${this.self.nodeId} to report ${peer} as ${state} to \`peerState\``;
    return eventually(() =>
      assert.ok(this.stateOf(peer).connected === (state === 'connected'), text),
    );
  }

  receives(count: number): Promise<void> {
    const { self, messages } = this;
    const text = `expected ${self.nodeId} to receive ${count} message(s), but got`;
    return eventually(() => assert.ok(messages.length === count, `${text} ${messages.length}`));
  }
}
