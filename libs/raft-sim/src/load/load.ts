import type { Process } from '../world/process.js';
import type { Ended } from './caller.js';

/** The clients of a run. */
export interface Load {
  start(): void;
  stop(): void;
  /** Makes one write at this process, also after `stop`. */
  write(process: Process, ended: Ended): void;
  /** Makes one linearizable read at this process, also after `stop`. */
  read(process: Process, ended: Ended): void;
}
