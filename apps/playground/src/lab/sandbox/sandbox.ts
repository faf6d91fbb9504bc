import { type Job, type Outcome, readReport } from './outcome.js';
import workerUrl from './worker.ts?worker&url';

/**
 * The playground may share its origin with a real cluster. So a student's code runs in a worker of this frame: `sandbox`
 * gives it an origin of its own, and the policy, which the worker inherits, allows no request. The worker has no
 * document that it could send to another address, and a loop in it does not stop the page.
 */
const frameHtml = `<!doctype html>
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline' data:; worker-src blob:">
<script>
  onmessage = ({ source, data: { script, job }, ports }) => {
    if (source === parent) new Worker(URL.createObjectURL(new Blob([script]))).postMessage(job, ports);
  };
</script>`;

/** A worker that runs reports several times a second. */
const maxSilenceMs = 10_000;
const maxReports = 10_000;

const reasons = {
  notLoaded: 'The checker could not be loaded. Check your connection, and try again.',
  notStarted: 'The checker did not start. This browser or server may forbid sandboxed frames.',
  silent: `The code did not return within ${maxSilenceMs / 1_000} seconds, and was stopped. It may have an infinite loop, or have run out of memory.`,
  unreadable: 'The check gave no readable result. The code may have changed built-in objects.',
};

const failure = (message: string): Outcome => ({ verdict: 'error', runs: 0, problem: { message } });
const failedStart = (message: string): Outcome => ({ ...failure(message), hasNotStarted: true });

/** Checks a student's code in a new frame, and removes the frame. Never rejects. @returns null after `signal` */
export async function checkInSandbox(
  job: Job,
  signal: AbortSignal,
  onProgress: (runs: number) => void,
): Promise<Outcome | null> {
  const script = await fetch(workerUrl, { signal })
    .then((response) => (response.ok ? response.text() : null))
    .catch(() => null);
  if (signal.aborted) return null;
  if (script === null) return failedStart(reasons.notLoaded);

  const frame = document.createElement('iframe');
  frame.sandbox.add('allow-scripts');
  Object.assign(frame, { hidden: true, srcdoc: frameHtml });
  const { port1: reports, port2 } = new MessageChannel();
  frame.onload = () => frame.contentWindow?.postMessage({ script, job }, '*', [port2]);

  return new Promise((resolve) => {
    let watchdog = setTimeout(end, 2 * maxSilenceMs, failedStart(reasons.notStarted));
    let count = 0;
    function end(outcome: Outcome | null): void {
      clearTimeout(watchdog);
      reports.close();
      frame.remove();
      resolve(outcome);
    }
    reports.onmessage = ({ data }) => {
      const report = ++count > maxReports ? null : readReport(data);
      if (typeof report !== 'number') {
        end(report ?? failure(reasons.unreadable));
        return;
      }
      clearTimeout(watchdog);
      watchdog = setTimeout(end, maxSilenceMs, failure(reasons.silent));
      onProgress(report);
    };
    signal.addEventListener('abort', () => end(null));
    document.body.append(frame);
  });
}
