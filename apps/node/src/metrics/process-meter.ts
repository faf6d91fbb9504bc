import { type ELDHistogram, monitorEventLoopDelay } from 'node:perf_hooks';
import type { MetricsSample } from '@quorate/contract';
import { versions } from '../version.js';

/** Each measurement wakes an idle process, so a shorter interval would use noticeable processor time. */
const RESOLUTION_MS = 50;

/** Measures the memory, processor time and event loop delay of this process between two readings. */
export class ProcessMeter {
  /** The uptime is that of the node, which can restart within its process. */
  readonly #startedAt = performance.now();
  #delay: ELDHistogram | null = null;
  #cpu = process.cpuUsage();

  /** Measures the delay of the event loop until `stop`. */
  start(): void {
    // A histogram that is enabled again would count the time in between as a delay.
    this.#delay = monitorEventLoopDelay({ resolution: RESOLUTION_MS });
    this.#delay.enable();
  }

  read(overMs: number): MetricsSample['process'] {
    const { user, system } = process.cpuUsage(this.#cpu);
    this.#cpu = process.cpuUsage();
    const { rss, heapUsed } = process.memoryUsage();
    const loop = { p50: this.#delayMs(50), p99: this.#delayMs(99) };
    this.#delay?.reset();
    return {
      pid: process.pid,
      version: versions.version,
      uptimeMs: performance.now() - this.#startedAt,
      rssBytes: rss,
      heapBytes: heapUsed,
      cpu: (user + system) / 1000 / overMs,
      loop,
    };
  }

  stop(): void {
    this.#delay?.disable();
  }

  /** The histogram contains the time between two measurements, which without a delay is RESOLUTION_MS. */
  #delayMs(percentile: number): number | null {
    if (this.#delay === null || this.#delay.count === 0) return null;
    return Math.max(0, this.#delay.percentile(percentile) / 1e6 - RESOLUTION_MS);
  }
}
