import { errorBody, HttpError } from '@quorate/http';
import { knownHttpError } from '@quorate/services';
import type { ClusterAnswer, ClusterRequest, FromWorker } from '../protocol.js';
import { json } from './messages.js';
import { NodeSocket } from './node-socket.js';
import type { Run, WatchedMachine, WatchedNode } from './run.js';
import { supervisorInfo } from './cluster-requests.js';

/** A request without an answer ends after this much of the cluster's time. */
const patienceMs = 60_000;

interface OpenRequest {
  readonly isLost: () => boolean;
  readonly end: (answer: null) => void;
}

interface OpenSocket {
  /** null for the supervisor. */
  readonly machine: WatchedMachine | null;
  readonly node: NodeSocket | null;
}

/** Connects a page to the nodes of a run and to their supervisor. */
export class Server {
  readonly #sockets = new Map<number, OpenSocket>();
  readonly #requests = new Set<OpenRequest>();
  /** The processes, as the page knows them. */
  #told = '';

  constructor(
    private readonly run: Run,
    private readonly send: (message: FromWorker) => void,
  ) {}

  /** The nodes that run, and that the page does not watch. */
  get unwatched(): WatchedNode[] {
    const watching = [...this.#sockets.values()].filter(({ node }) => node?.isWatching);
    const watched = new Set(watching.map(({ node }) => node?.node));
    return this.run.machines.flatMap(({ node }) =>
      node === null || watched.has(node) ? [] : node,
    );
  }

  /** @returns null if nothing answers there, or an update finds that the node has ended or takes too long */
  answer(request: ClusterRequest): Promise<ClusterAnswer | null> {
    const { timeline } = this.run;
    const machine = this.#machineOf(request.node);
    const [node, deadline] = [machine?.node, timeline.now + patienceMs];
    return new Promise((resolve) => {
      const open = {
        isLost: () => machine?.node !== node || timeline.now > deadline,
        end: (answer: ClusterAnswer | null) => {
          this.#requests.delete(open);
          resolve(answer);
        },
      };
      this.#requests.add(open);
      void this.#answerOrError(request).then(open.end);
    });
  }

  async #answerOrError(request: ClusterRequest): Promise<ClusterAnswer | null> {
    try {
      return await this.run.answer(request);
    } catch (error) {
      const { status, body, headers } =
        knownHttpError(error) ??
        new HttpError(500, errorBody('internal', String(error), { outcome: 'unknown' }));
      const answer = json(body, status);
      return { ...answer, headers: { ...answer.headers, ...headers } };
    }
  }

  connect(socket: number, node: string | null): void {
    if (node === null) {
      this.#sockets.set(socket, { machine: null, node: null });
      this.#tell(socket, 'connect', null);
      this.#tell(socket, 'supervisor', supervisorInfo());
      this.#told = '';
      return;
    }
    const machine = this.#machineOf(node);
    if (!machine?.node) {
      this.#tell(socket, 'connect_error', new Error('no node listens there'));
      return;
    }
    const send = (name: string, message: unknown) => this.#tell(socket, name, message);
    this.#sockets.set(socket, { machine, node: new NodeSocket(machine.node, send) });
    this.#tell(socket, 'connect', null);
  }

  heard(socket: number, name: string, message: unknown): void {
    this.#sockets.get(socket)?.node?.heard(name, message);
  }

  close(socket: number): void {
    this.#sockets.get(socket)?.node?.close();
    this.#sockets.delete(socket);
  }

  /** Sends what is new to the page. */
  update(): void {
    for (const request of this.#requests) if (request.isLost()) request.end(null);
    // The last state of a node comes first: a page stops listening once it knows that the process has ended.
    for (const { machine, node } of this.#sockets.values()) {
      if (node === null || machine?.node === node.node) continue;
      node.renew();
      node.update();
    }
    const processes = this.run.machines.map((machine) => machine.describe());
    const now = JSON.stringify(processes);
    for (const [socket, { machine, node }] of this.#sockets) {
      if (machine === null) {
        if (now !== this.#told) this.#tell(socket, 'processes', { processes });
      } else if (node === null || machine.node !== node.node) {
        this.close(socket);
        this.#tell(socket, 'disconnect', 'transport close');
      } else if (!machine.isPaused) node.update();
    }
    this.#told = now;
  }

  /** Sends the status of all nodes too, because it does not change any more while the cluster is paused. */
  updateAll(): void {
    for (const { node } of this.#sockets.values()) node?.renew();
    this.update();
  }

  #tell(socket: number, name: string, message: unknown): void {
    this.send({ type: 'heard', socket, name, message });
  }

  #machineOf(id: string | null): WatchedMachine | undefined {
    return this.run.machines.find((machine) => machine.id === id);
  }
}
