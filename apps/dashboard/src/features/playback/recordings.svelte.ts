import { createContext } from 'svelte';
import { version } from '../../../../../package.json';
import type { RecordingHeader } from '../../history/recording/header.js';
import type { Span } from '../../history/recording/kept-record.js';
import { openingSpan } from '../../history/recording/opening.js';
import {
  type RecordingFault,
  RecordingProblem,
} from '../../history/recording/recording-problem.js';
import { writeRecording } from '../../history/recording/write-recording.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { TimeRange } from '../../state/time-range.svelte.js';

/** Why the last file was not opened or written. `failed` has the browser's message. */
export type RecordingTrouble =
  | RecordingFault
  | { readonly kind: 'failed'; readonly message: string };

/** Opens recordings, and saves the history of this page as one. */
export class Recordings {
  #busy = $state<'opening' | 'writing' | null>(null);
  #trouble = $state.raw<RecordingTrouble | null>(null);
  #skipped = $state(0);

  constructor(
    readonly cluster: Cluster,
    readonly range: TimeRange,
  ) {}

  get open(): RecordingHeader | null {
    return this.cluster.recording;
  }

  /** Records in the open file that this version does not know. */
  get skipped(): number {
    return this.#skipped;
  }

  get busy(): 'opening' | 'writing' | null {
    return this.#busy;
  }

  get trouble(): RecordingTrouble | null {
    return this.#trouble;
  }

  /** Opens a recording. If it cannot be read, the page stays as it is. */
  async read(file: Blob): Promise<void> {
    await this.#during('opening', async () => {
      const { readRecording } = await import('../../history/recording/read-recording.js');
      const recording = await readRecording(file);
      this.#skipped = recording.skipped;
      this.cluster.open(recording);
      this.range.fix(openingSpan(recording.history, recording.header));
    });
  }

  /** A part of the history as a file; null if it cannot be written. */
  async write(span: Span, redacted: boolean): Promise<Blob | null> {
    const options = { span, redacted, product: version, madeAt: Date.now() };
    let file: Blob | null = null;
    await this.#during('writing', async () => {
      file = await new Response(writeRecording(this.cluster.history, options)).blob();
    });
    return file;
  }

  close(): void {
    this.cluster.close();
    this.range.showPresent();
  }

  readonly dismiss = (): void => {
    this.#trouble = null;
  };

  async #during(busy: 'opening' | 'writing', work: () => Promise<void>): Promise<void> {
    if (this.#busy) return;
    this.#busy = busy;
    this.#trouble = null;
    try {
      await work();
    } catch (error) {
      this.#trouble =
        error instanceof RecordingProblem
          ? error.fault
          : { kind: 'failed', message: error instanceof Error ? error.message : String(error) };
    } finally {
      this.#busy = null;
    }
  }
}

export const [useRecordings, provideRecordings] = createContext<Recordings>();
