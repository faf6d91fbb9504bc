import type { ProcessList } from '@quorate/contract';
import type { NodeListener } from '../api/node-stream.js';
import { NodeStreams } from '../api/node-streams.js';
import { listenToSupervisor, type SupervisorSkew } from '../api/supervisor-stream.js';
import { History } from '../history/history.js';
import type { Change, HistoryRecord } from '../history/record.js';
import { LostLinks } from './lost-links.js';
import { NodeRoutes, type PageAddress } from './node-routes.js';
import type { Notice } from './notices.svelte.js';
import { pageTime } from './page-clock.js';
import { ShownClusters } from './shown-clusters.js';

/** The sockets of this page. They only write to the history. */
export class ClusterListener {
  /** Replaced when a new cluster has taken the place of the old one. */
  history = new History();
  readonly routes: NodeRoutes;
  readonly #streams = new NodeStreams((id) => this.#listenerFor(id));
  #lost = new LostLinks();
  #clusters = new ShownClusters(this.history);
  #stopSupervisor: (() => void) | null = null;

  /**
   * @param page the address of this page
   * @param callbacks are called for every change of the history, for nodes that are connected again, for a
   * supervisor that is not of this page's version, and when the history is replaced
   */
  constructor(
    page: PageAddress,
    readonly callbacks: {
      readonly changed: (change: Change) => void;
      readonly notice: (notice: Notice) => void;
      readonly skew: (skew: SupervisorSkew | null) => void;
      readonly startedOver: () => void;
    },
  ) {
    this.routes = new NodeRoutes(page);
  }

  /** Connects to the supervisor and all nodes, and continues after the last event received. */
  start(): void {
    this.#stopSupervisor ??= listenToSupervisor(this.routes.folder, {
      onLink: (link, _problem, refusal) => {
        this.#take({ t: pageTime(), kind: 'supervisor', link, refusal });
        this.#followAddresses();
      },
      onProcesses: (list) => {
        this.routes.listed(list);
        this.#take({ t: pageTime(), kind: 'processes', list });
        this.#noteEnds(list);
        this.#followAddresses();
      },
      onInfo: (info) => this.routes.supervisorIs(info),
      onSkew: this.callbacks.skew,
    });
    this.#followAddresses();
  }

  stop(): void {
    this.#stopSupervisor?.();
    this.#stopSupervisor = null;
    this.#streams.follow([]);
  }

  /** The nodes send their events again to a new socket. */
  #startOver(): void {
    this.stop();
    this.history = new History();
    this.#lost = new LostLinks();
    this.#clusters = new ShownClusters(this.history);
    this.start();
    this.callbacks.startedOver();
  }

  #take(record: HistoryRecord): void {
    this.callbacks.changed(this.history.take(record));
  }

  /** A node whose process has ended is not listened to, and its socket may close before it reports that itself. */
  #noteEnds({ processes }: ProcessList): void {
    for (const { id, state } of processes) {
      if (state !== 'exited' || this.history.nodes.get(id)?.links.last?.link !== 'open') continue;
      this.#listenerFor(id).onLink('closed', 'its process has ended');
    }
  }

  #followAddresses(): void {
    this.#streams.follow(
      this.history.addresses.map((node) => ({ id: node.id, url: this.routes.urlOf(node) })),
    );
  }

  #listenerFor(node: string): NodeListener {
    return {
      cursor: () => this.history.cursor(node),
      onLink: (link, problem, refusal) => {
        if (link === 'closed') this.#lost.add(node, this.history.cursor(node));
        this.#take({ t: pageTime(), kind: 'link', node, link, problem, refusal });
      },
      onGarbage: (problem) =>
        this.#take({ t: pageTime(), kind: 'link', node, link: 'open', problem }),
      onFrame: (frame) => {
        this.#take({ t: pageTime(), kind: 'frame', node, frame });
        if (this.#clusters.areReplacedBy(frame.status, pageTime())) this.#startOver();
        else this.#followAddresses();
      },
      onEvents: (batch) => {
        const returned = this.#lost.returned(node, batch);
        if (returned) this.callbacks.notice(returned);
        this.#take({ t: pageTime(), kind: 'events', node, batch });
      },
      onMetrics: (sample, ageMs) =>
        this.#take({ t: pageTime() - ageMs, kind: 'metrics', node, sample }),
      onTrace: (batch) => this.#take({ t: pageTime(), kind: 'trace', node, batch }),
    };
  }
}
