import {
  BatchFailure,
  clusterHeader,
  isCarried,
  isKeptResult,
  maxChannelRequestBytes,
  NodeReport,
} from '@quorate/contract';
import { isBytes } from '../arguments/check-options.js';
import { asQuorateError, hasCode, QuorateError } from '../error.js';
import { Channels, silentMs } from '../http/channel.js';
import { noticeClosedConnections } from '../http/closed-connections.js';
import { type Connection, Endpoint, type HttpRequest, type Schema } from '../http/endpoint.js';
import { isAnyLookupPending, untilLookupQueueIsShort } from '../http/lookup-queue.js';
import { isConnectTimeout } from '../http/network-error.js';
import { RequestDeadline } from '../http/request-deadline.js';
import { queryText } from '../http/urls.js';
import { pause, waitAtMost } from '../time/pause.js';
import type { OwnCluster } from './own-cluster.js';
import { UrlCheck } from './url-check.js';

/** A node that does not report its status in this time after its DNS lookup counts as unreachable. */
export const probeTimeoutMs = 2000;
/** How much longer a channel may take to open. Another opening would only add to the load of a slow node. */
const lateOpeningMs = 3000;
/** How long a report counts as current, unless a channel pushes its changes. */
const currentMs = 3000;

/** A URL of the cluster, and what the client has last seen there. */
export class KnownNode extends Endpoint {
  /** Aborts when this node serves no more calls. Only the node in this process has it. */
  readonly stopped: AbortSignal | null = null;
  /** Runs a task in a later turn, also under fake timers. Only the node in this process has it. */
  readonly soon: ((task: () => void) => void) | undefined = undefined;
  report: NodeReport | null = null;
  onReport = (): void => undefined;
  /** When the last probe began, or failed. So a silent node stays failed until each attempt has left it. */
  askedAt = -Infinity;
  /** When the last report arrived; null if a probe has failed since. */
  reportedAt: number | null = null;
  /** The cluster that this node has last named. It stays known while the node returns with an empty volume. */
  clusterId: string | null = null;
  /** Why no node could be reached here; null if one has responded since. */
  failure: QuorateError | null = null;
  /** The number of its last attempt of a call that is spread. It starts at random, so that clients with one watch each use all nodes. */
  lastTurn = Math.random();
  /** Whether the probe waits for a slow DNS lookup, which is no failure of the node. */
  isResolving = false;
  /** Whether the probe opens a channel. */
  isOpening = false;
  readonly urlCheck = new UrlCheck(this.url);
  /** null if the user's own `fetch` has to get every request. */
  readonly #channels: Channels | null;
  readonly #closed = new AbortController();
  #probeDeadline: RequestDeadline | undefined;
  #probe: { readonly ended: Promise<void>; readonly control: AbortController } | null = null;

  /** @param isGiven false for a URL that a member publishes */
  constructor(
    url: string,
    connection: Connection,
    private readonly cluster: OwnCluster,
    private readonly isGiven: boolean,
  ) {
    super(url, connection);
    const { fetch, tokens } = connection;
    this.#channels = fetch ? null : new Channels(url, tokens, this.#closed.signal, this.#take);
  }

  get hasChannel(): boolean {
    return this.#channels?.present?.isUsable === true;
  }

  /** Whether a probe would open a channel. */
  get lacksChannel(): boolean {
    const isDown = this.failure !== null && performance.now() - this.askedAt < currentMs;
    if (!this.cluster.hasChannels || isDown) return false;
    return this.#channels?.present === null && this.#channels.mayConnect;
  }

  get isPushing(): boolean {
    return this.failure === null && this.#channels?.isPushing === true;
  }

  get hasRecentReport(): boolean {
    return this.isPushing || performance.now() - (this.reportedAt ?? -Infinity) < currentMs;
  }

  /** Whether its last report shows that the node can serve calls. Calls need a leader even if its application is not ready. */
  get isFit(): boolean {
    const { role, unreadiness, isLeaving } = this.report ?? {};
    return this.leaderTerm > 0 && !isLeaving && (role === 'leader' || !unreadiness);
  }

  get isRemote(): boolean {
    return this.stopped === null;
  }

  get isOfOtherCluster(): boolean {
    return this.cluster.isOther(this.report);
  }

  /** Unlike `isResolving`, this ends with the lookup. */
  get isLookupPending(): boolean {
    return this.isResolving && !this.#probeDeadline?.hasResolved && isAnyLookupPending();
  }

  get isProbed(): boolean {
    return this.#probe !== null;
  }

  /** The term of the leader that this node knows; 0 if it knows none. */
  get leaderTerm(): number {
    return this.report?.leader ? this.report.term : 0;
  }

  override async json<T>(request: HttpRequest, schema: Schema<T>, signal: AbortSignal): Promise<T> {
    const { method = 'GET', path, headers, body, json, minBytes = 0 } = request;
    const fits = isCarried(method, path) && headers === undefined && !isBytes(body);
    const channel = this.#channels?.present;
    if (!fits || minBytes >= maxChannelRequestBytes || !channel?.isUsable) {
      return super.json(request, schema, signal);
    }
    this.cluster.hasChannels = true;
    const query = queryText(request.query).slice(1);
    const message = { method, path, query, cluster: this.cluster.id ?? undefined, body, json };
    const { status, json: answer } = await this.receive(channel.send(message, signal));
    if (status === undefined) return super.json(request, schema, signal);
    if (status < 300) return this.checked(answer, schema, status);
    throw this.refusal({ status, error: this.checked(answer, BatchFailure.shape.error, status) });
  }

  /** Behind a load balancer, a channel would keep the client at a node that cannot serve. */
  override refusal(failure: BatchFailure): QuorateError {
    const error = super.refusal(failure);
    // Each node refuses the writes to a full prefix, and the client's other calls need the channel.
    const isOfStore = isKeptResult(error.code);
    if (error.about !== 'call' && failure.status >= 421 && !isOfStore) this.#channels?.suspend();
    return error;
  }

  override async send(request: HttpRequest, signal: AbortSignal): Promise<Response> {
    const channels = isCarried(request.method ?? 'GET', request.path) ? this.#channels : null;
    try {
      const response = await super.send(this.#namingCluster(request), signal);
      channels?.answeredByFetch();
      // Below the path `/kv`, the status is the value of a key.
      const isKey = request.path === '/status' && response.headers.has('quorate-created-index');
      if (!isKey) return response;
      await response.body?.cancel();
      throw this.urlCheck.foundWrong(response.status);
    } catch (error) {
      if (hasCode(error, 'key-not-found')) channels?.answeredByFetch();
      throw error;
    }
  }

  /** Asks for a report, unless such a request is in flight. Never rejects. */
  probe(): Promise<void> {
    if (this.#probe === null) {
      const control = new AbortController();
      this.isOpening = this.lacksChannel;
      this.askedAt = performance.now();
      this.#probe = { control, ended: this.#probeWith(control) };
    }
    return this.#probe.ended;
  }

  noResponse(): QuorateError {
    const { failure, url } = this;
    const message = `No response from ${url}.`;
    return failure ?? new QuorateError('unreachable', message, { retryable: true, url });
  }

  endChannel(): void {
    this.#channels?.end();
  }

  /** Also ends the wait for queued DNS lookups. */
  close(): void {
    this.#closed.abort();
    this.endChannel();
    this.cancelProbe();
  }

  /** A lookup cannot be cancelled, and the next call would have to repeat it. */
  cancelProbe(): void {
    if (this.isResolving || this.#probeDeadline?.mayBeResolving) return;
    this.#probe?.control.abort('cancelled');
  }

  /** The status shows the cluster of any node. */
  #namingCluster(request: HttpRequest): HttpRequest {
    const { id } = this.cluster;
    if (id === null || request.path === '/status') return request;
    return { ...request, headers: { ...request.headers, [clusterHeader]: id } };
  }

  readonly #take = (report: NodeReport): void => {
    this.report = report;
    this.clusterId = report.clusterId ?? this.clusterId;
    this.reportedAt = performance.now();
    this.failure = null;
    this.urlCheck.probed(null);
    this.cluster.learn(report, this.isGiven);
    this.onReport();
  };

  /** Says hello on a channel. Requests the status over HTTP if there is none, or if the hello fails or is late. */
  async #ask(deadline: RequestDeadline, signal: AbortSignal): Promise<void> {
    const channel = this.#channels?.present;
    deadline.hasResolved = Boolean(channel);
    const hello = channel?.hello(signal).catch(() => false);
    if (this.isOpening && (await this.#channels?.connect(signal))) return;
    if (channel && hello) {
      const isLate = waitAtMost(silentMs - channel.silenceMs, hello).then(() => false);
      if (await Promise.race([hello, isLate])) return;
    }
    try {
      this.#take(await this.json({ path: '/status' }, NodeReport, signal));
      channel?.checkSilence();
    } catch (error) {
      if (!(await hello)) throw error;
    }
  }

  async #probeWith(control: AbortController): Promise<void> {
    const abort = () => control.abort(`silent for ${probeTimeoutMs} ms`);
    const markSilent = () => {
      this.failure = this.noResponse();
      void pause(lateOpeningMs, { unref: true, signal: control.signal }).then(abort);
    };
    const giveUp = this.isOpening ? markSilent : abort;
    // It stays set until the probe ends, so that attempts wait for this connection instead of opening another.
    const onCheck = (isPending: boolean) => (this.isResolving ||= isPending);
    const deadline = new RequestDeadline(this.url, control.signal, probeTimeoutMs, giveUp, onCheck);
    this.#probeDeadline = deadline;
    try {
      await this.#ask(deadline, control.signal);
      // `fetch` frees its connection in a later turn. An earlier request would open another one, with another lookup.
      if (this.isResolving) await noticeClosedConnections();
      this.isResolving = false;
    } catch (error) {
      // The connect timeout of `fetch` includes the lookup.
      this.isResolving &&= isConnectTimeout(error);
      // If HTTP fails too, the failed opening says nothing about the node's channels.
      const mayBeDown = this.isOpening && !control.signal.aborted;
      if (this.#channels && mayBeDown) this.#channels.nextOpeningAt = -Infinity;
      if (control.signal.reason === 'cancelled') return;
      this.reportedAt = null;
      this.askedAt = performance.now();
      const failure = asQuorateError(error, this.url);
      this.urlCheck.probed(failure);
      this.failure = this.urlCheck.error ?? failure;
    } finally {
      deadline.stop();
      control.abort();
      this.isOpening = false;
      // The lookup stays queued after `fetch` has given up, and each further probe would add one.
      if (this.isResolving) await untilLookupQueueIsShort(this.#closed.signal);
      this.#probe = null;
    }
  }
}
