import { QuorateError } from '../error.js';
import { wrongUrlAdvice } from '../failures/advice.js';

/** What the probes have shown about whether a URL is that of a node. */
export class UrlCheck {
  /** Why it is not. A proxy may hide the status, so only Quorate's own response is evidence. */
  error: QuorateError | null = null;
  isDone = false;
  readonly #path: string;

  constructor(private readonly url: string) {
    this.#path = /^https?:\/\/[^/]+(.*)/.exec(url)?.[1] ?? '';
  }

  /** Whether a request has to wait for a probe. Below a wrong path such as `/kv`, it could change a key. */
  get isNeeded(): boolean {
    return this.error !== null || (!this.isDone && this.#path !== '');
  }

  /** @param failure null if the probe has returned a status */
  probed(failure: QuorateError | null): void {
    if (failure !== this.error) this.error = null;
    const { code, outcome, status } = failure ?? { status: 200 };
    if (code !== 'not-a-node' && (status === 404 || status === 405)) this.foundWrong(status);
    const isDown = status === null ? outcome === 'not-applied' : status >= 500;
    this.isDone = this.error === null && (this.isDone || !isDown);
  }

  foundWrong(status: number): QuorateError {
    const { url } = this;
    const message = `${url} is not the URL of a node. ${wrongUrlAdvice(this.#path)}`;
    return (this.error = new QuorateError('not-a-node', message, { status, url }));
  }
}
