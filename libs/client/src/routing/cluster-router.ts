import { QuorateError } from '../error.js';
import type { Call } from './call.js';
import type { KnownNode } from './known-node.js';
import type { Nodes, Target } from './nodes.js';
import type { Attempt, Router } from './router.js';

/** How old the knowledge of the nodes may be while calls succeed. */
const surveyMs = 2000;
/** The same while calls fail or are late. */
const urgentSurveyMs = 40;
/** How often an unanswered attempt is checked. */
const checkMs = 50;
/** An attempt is late after this time. */
const lateMs = 250;
/** A node answers within 5 s, so after this time the connection is probably lost. It doubles each time it passes. */
const lostMs = 6000;
const maxPauseMs = 200;

/** No node has handled the request at this URL. */
const unreached = new Set(['unreachable', 'tls', 'not-a-node']);

/** Sends calls to the best node, and again for as long as that is safe and may help. */
export class ClusterRouter implements Router {
  /** Calls that are being delivered. */
  readonly #deliveries = new Set<readonly Call[]>();
  #probeWatch: ReturnType<typeof setTimeout> | null = null;

  constructor(private readonly nodes: Nodes) {}

  async deliver<C extends Call>(
    calls: readonly C[],
    target: Target,
    attempt: Attempt<C>,
  ): Promise<void> {
    const { nodes } = this;
    this.#deliveries.add(calls);
    const survey = this.#survey(surveyMs);
    // With a choice of nodes, it pays to wait for the first report: a write without a session has only one attempt.
    if (target === 'leader' && nodes.given.length > 1 && !this.#hasReport) await survey;
    let limitMs = lostMs;
    for (let failures = 0; calls.some(isOpen); failures++) {
      const node = nodes.best(target);
      const silentMs = await this.#try(node, calls.filter(isOpen), target, attempt, limitMs);
      if (silentMs >= limitMs) limitMs *= 2;
      if (!calls.some(isOpen)) break;
      this.#endHopeless(calls.filter(isOpen), node, target);
      if (!calls.some(isOpen) || nodes.hasBetter(node, target)) continue;
      void this.#survey(urgentSurveyMs);
      await pause(failures);
    }
    this.#deliveries.delete(calls);
  }

  get #hasReport(): boolean {
    return this.nodes.given.some(({ report }) => report !== null);
  }

  /**
   * Makes one attempt. If it is late, looks for a better node, and gives the attempt up once there is one.
   * @returns how long the node was silent after its answer was due
   */
  async #try<C extends Call>(
    node: KnownNode,
    calls: readonly C[],
    target: Target,
    attempt: Attempt<C>,
    limitMs: number,
  ): Promise<number> {
    const dueMs = calls[0]?.waitMs ?? 0;
    const control = new AbortController();
    let waitedMs = 0;
    const check = setInterval(() => {
      waitedMs += checkMs;
      const open = calls.filter(isOpen);
      if (open.length === 0) return control.abort('no call waits for it');
      if (waitedMs < lateMs) return;
      void this.#survey(waitedMs < dueMs ? surveyMs : Math.min(waitedMs / 20, surveyMs));
      const hasBetter = this.nodes.hasBetter(node, target);
      const isOver = open.every(({ isRepeatable }) => isRepeatable)
        ? hasBetter || waitedMs >= dueMs + limitMs
        : hasBetter && node.failure !== null;
      if (isOver) control.abort(`silent for ${waitedMs} ms`);
    }, checkMs);
    for (const call of calls) call.url = node.url;
    try {
      await attempt(node, control.signal, calls);
    } catch (error) {
      for (const call of calls) call.attemptFailed(error as QuorateError);
      // The answer may have a body that nothing reads.
      control.abort();
    } finally {
      clearInterval(check);
    }
    return waitedMs - dueMs;
  }

  /** Rejects the calls for which another attempt is not safe, or would not help. */
  #endHopeless(calls: readonly Call[], node: KnownNode, target: Target): void {
    const isUnreached = ({ failure }: Call) =>
      failure?.url === node.url && unreached.has(failure.code);
    node.failure = calls.find(isUnreached)?.failure ?? node.failure;
    const hasBetter = this.nodes.hasBetter(node, target);
    // If no node has ever answered, the URLs are probably wrong. Waiting would only hide that.
    const isMisdirected = !this.#hasReport && !hasBetter;
    for (const call of calls) {
      const { failure } = call;
      if (failure === null) continue;
      if (!call.isRepeatable) call.reject(failure);
      else if (isMisdirected && isUnreached(call)) call.reject(this.#noNodeAnswers(failure));
      else if (!mayHelp(failure, hasBetter)) call.reject(failure);
    }
  }

  /** Names each given URL with its failure. The code is that of the most specific one. */
  #noNodeAnswers(last: QuorateError): QuorateError {
    const failures = this.nodes.given.flatMap(({ failure }) => failure ?? []);
    const main = failures.find(({ code }) => code !== 'unreachable') ?? last;
    return new QuorateError(main.code, failures.map(({ message }) => message).join(' '), main);
  }

  #survey(maxAgeMs: number): Promise<void> {
    const survey = this.nodes.survey(maxAgeMs);
    this.#watchProbes();
    return survey;
  }

  /** Cancels the probes once no call is open, so that a silent node does not keep the process alive. */
  #watchProbes(): void {
    if (this.#probeWatch !== null || !this.nodes.all.some(({ isProbed }) => isProbed)) return;
    this.#probeWatch = setTimeout(() => {
      this.#probeWatch = null;
      if ([...this.#deliveries].some((calls) => calls.some(isOpen))) this.#watchProbes();
      else for (const node of this.nodes.all) node.cancelProbe();
    }, checkMs);
  }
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
