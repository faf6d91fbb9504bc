import { QuorateError } from '../error.js';
import type { Call } from './call.js';
import type { KnownNode } from './known-node.js';
import { needsLeader, type Nodes, type Target } from './nodes.js';
import { Outage } from './outage.js';
import type { Attempt, Router } from './router.js';

/** How old the knowledge of the nodes may be while calls succeed. */
const surveyMs = 2000;
/** A call that finds the knowledge too old gets this lead, so that the probes do not slow it down. */
const surveyDelayMs = 10;
/** How old it may be while calls fail or are late. */
const urgentSurveyMs = 40;
/** How often an unanswered attempt is checked. */
const checkMs = 50;
/** An attempt is late after this time. */
const lateMs = 250;
/** A node answers within 5 s, so after this time the connection is probably lost. It doubles each time it passes. */
const lostMs = 6000;
const maxPauseMs = 200;
/** How long a call that is spread waits for the first report of a slow node. */
const firstReportsMs = 50;

/** No node has handled the request at this URL. */
const unreached = new Set(['unreachable', 'tls', 'not-a-node', 'cached-answer']);

/** Calls that travel together, through all their attempts. */
interface Delivery {
  readonly calls: readonly Call[];
  readonly target: Target;
  /** The nodes that have answered with an error about themselves. Each other node gets its attempt first. */
  readonly avoided: Set<KnownNode>;
  /** How long a node may be silent after its answer is due. */
  limitMs: number;
}

/** Sends calls to the best node, and again for as long as that is safe and may help. */
export class ClusterRouter implements Router {
  readonly #deliveries = new Set<Delivery>();
  readonly #outage: Outage;
  #probeWatch: ReturnType<typeof setTimeout> | null = null;
  #isSurveyPlanned = false;

  constructor(private readonly nodes: Nodes) {
    this.#outage = new Outage(nodes);
  }

  get outageCause(): QuorateError | null {
    return this.#outage.cause;
  }

  async deliver<C extends Call>(
    calls: readonly C[],
    target: Target,
    attempt: Attempt<C>,
  ): Promise<void> {
    const { nodes } = this;
    const delivery = { calls, target, avoided: new Set<KnownNode>(), limitMs: lostMs };
    this.#deliveries.add(delivery);
    if (this.#hasReport && !this.#outage.isLong) this.#surveySoon();
    else {
      const survey = this.#survey(surveyMs);
      // With a choice of nodes, it pays to wait for the first report: a write without a session has only one attempt.
      if (target !== 'first' && nodes.given.length > 1 && !this.#hasReport) await survey;
    }
    // Otherwise all new clients would choose the node that answers first.
    if (target === 'spread' && nodes.given.length > 1) await nodes.firstReports(firstReportsMs);
    for (let failures = 0; calls.some(isOpen); failures++) {
      // The outage may be that of other calls only, so a new call waits only if the nodes confirm it.
      if (this.#outage.isLong && (failures > 0 || !nodes.canServe(target))) {
        await this.#outage.turn(calls, target);
        if (!calls.some(isOpen)) break;
      }
      const isSpread = target === 'spread' && failures === 0;
      const node = isSpread ? nodes.nextInTurn() : nodes.best(target, delivery.avoided);
      const open = calls.filter(isOpen);
      await this.#try(node, open, delivery, attempt);
      this.#learnFrom(node, open, delivery);
      const hasBetter = calls.some(isOpen) && nodes.hasBetter(node, target, delivery.avoided);
      this.#endHopeless(calls.filter(isOpen), node, hasBetter);
      if (!calls.some(isOpen) || hasBetter) continue;
      delivery.avoided.clear();
      void this.#survey(urgentSurveyMs);
      await pause(failures);
    }
    this.#deliveries.delete(delivery);
  }

  get #hasReport(): boolean {
    return this.nodes.given.some(({ report }) => report !== null);
  }

  /** Makes one attempt. If it is late, looks for a better node, and gives the attempt up once there is one. */
  async #try<C extends Call>(
    node: KnownNode,
    calls: readonly C[],
    delivery: Delivery,
    attempt: Attempt<C>,
  ): Promise<void> {
    const { target, avoided, limitMs } = delivery;
    const dueMs = calls[0]?.waitMs ?? 0;
    const control = new AbortController();
    let waitedMs = 0;
    const check = setInterval(() => {
      waitedMs += checkMs;
      const open = calls.filter(isOpen);
      if (open.length === 0) return control.abort('no call waits for it');
      if (waitedMs < lateMs) return;
      if (waitedMs >= dueMs + lateMs && !this.nodes.canServe(target)) this.#metOutage(null);
      void this.#survey(waitedMs < dueMs ? surveyMs : Math.min(waitedMs / 20, surveyMs));
      const hasBetter = this.nodes.hasBetter(node, target, avoided);
      const isOver = open.every(({ isRepeatable }) => isRepeatable)
        ? hasBetter || waitedMs >= dueMs + limitMs
        : hasBetter && node.failure !== null;
      if (isOver) control.abort(`silent for ${waitedMs} ms`);
    }, checkMs);
    for (const call of calls) call.url = node.url;
    try {
      if (node.mayServeOtherCluster) await this.nodes.confirm(node, control.signal);
      if (calls.some(isOpen)) await attempt(node, control.signal, calls);
    } catch (error) {
      for (const call of calls) call.attemptFailed(error);
      // The answer may have a body that nothing reads.
      control.abort();
    } finally {
      clearInterval(check);
    }
    if (waitedMs >= dueMs + limitMs) delivery.limitMs *= 2;
  }

  /** Records what an attempt has shown about its node and the cluster. */
  #learnFrom(node: KnownNode, calls: readonly Call[], { target, avoided }: Delivery): void {
    for (const call of calls) {
      const { failure } = call;
      if (call.isResolved || (call.isOpen && failure !== null && isVerdict(failure))) {
        if (!needsLeader(target)) continue;
        this.nodes.cluster.choose(node.report);
        this.#outage.end();
      } else if (call.isOpen && failure !== null) {
        this.#metOutage(failure);
        if (isUnreached(failure, node)) node.failure = failure;
        else if (isAboutNode(failure, target)) avoided.add(node);
      }
    }
  }

  #metOutage(failure: QuorateError | null): void {
    if (this.#hasReport) this.#outage.met(failure);
  }

  /** Rejects the calls for which another attempt is not safe, or would not help. */
  #endHopeless(calls: readonly Call[], node: KnownNode, hasBetter: boolean): void {
    // If no node has ever answered, the URLs are probably wrong. Waiting would only hide that.
    const isMisdirected = !this.#hasReport && !hasBetter;
    for (const call of calls) {
      const { failure } = call;
      if (failure === null) continue;
      if (!call.isRepeatable) call.reject(failure);
      else if (isMisdirected && isUnreached(failure, node)) {
        call.reject(this.#noNodeAnswers(failure));
      } else if (!mayHelp(failure, hasBetter)) call.reject(failure);
    }
  }

  /** Names each given URL with its failure. The code is that of the most specific one. */
  #noNodeAnswers(last: QuorateError): QuorateError {
    const failures = this.nodes.given.flatMap(({ failure }) => failure ?? []);
    const main = failures.find(({ code }) => code !== 'unreachable') ?? last;
    return new QuorateError(main.code, failures.map(({ message }) => message).join(' '), main);
  }

  #surveySoon(): void {
    if (this.#isSurveyPlanned || this.nodes.hasSurvey(surveyMs)) return;
    this.#isSurveyPlanned = true;
    setTimeout(() => {
      this.#isSurveyPlanned = false;
      void this.#survey(surveyMs);
    }, surveyDelayMs);
  }

  async #survey(maxAgeMs: number): Promise<void> {
    let survey: Promise<void> | undefined;
    if (this.#outage.isLong) this.#outage.advance();
    else survey = this.nodes.survey(maxAgeMs);
    this.#watchProbes();
    await survey;
  }

  /** Cancels the probes once no call is open, so that a silent node does not keep the process alive. */
  #watchProbes(): void {
    if (this.#probeWatch !== null) return;
    if (!this.#outage.isLong && !this.nodes.all.some(({ isProbed }) => isProbed)) return;
    this.#probeWatch = setTimeout(() => {
      this.#probeWatch = null;
      if ([...this.#deliveries].some(({ calls }) => calls.some(isOpen))) this.#watchProbes();
      else for (const node of this.nodes.all) node.cancelProbe();
    }, checkMs);
  }
}

/** Whether the cluster has judged the request, and so is in service. */
function isVerdict({ about, retryable }: QuorateError): boolean {
  return about === 'call' || (about === 'moment' && !retryable);
}

/** Each node has its own memory for what is spread. Other calls would only be forwarded to the same leader. */
function isAboutNode({ about, status }: QuorateError, target: Target): boolean {
  return about === 'node' || (target === 'spread' && status === 429);
}

function isUnreached({ url, code, about }: QuorateError, node: KnownNode): boolean {
  return url === node.url && about === 'node' && unreached.has(code);
}

/** Whether another attempt may succeed within the time of a call. */
function mayHelp({ about, code, retryable }: QuorateError, hasBetter: boolean): boolean {
  if (about === 'call') return false;
  // An upgrade takes longer than a call.
  return (retryable && code !== 'older-member') || (about === 'node' && hasBetter);
}

function isOpen(call: Call): boolean {
  return call.isOpen;
}

/** Grows with each failure. The random part keeps many clients from returning at the same moment. */
function pause(failures: number): Promise<void> {
  const ms = Math.min(10 * 2 ** failures, maxPauseMs) * (0.5 + Math.random() / 2);
  return new Promise((resolve) => setTimeout(resolve, ms));
}
