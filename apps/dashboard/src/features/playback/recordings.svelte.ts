import { createContext } from 'svelte';
import { version } from '../../../../../package.json';
import { openingSpan } from '../../history/recording/opening.js';
import {
  type RecordingFault,
  RecordingProblem,
} from '../../history/recording/recording-problem.js';
import type { Cluster } from '../../state/cluster.svelte.js';
import type { TimeRange } from '../../state/time-range.svelte.js';

/** Opens recordings, and saves the history of this page as one. */
export class Recordings {
  busy = $state<'opening' | 'writing' | null>(null);
  /** Why the last file was not opened or written, as a sentence. */
  trouble = $state<string | null>(null);
  /** Records in the open file that this version does not know. */
  skipped = $state(0);

  constructor(
    readonly cluster: Cluster,
    readonly range: TimeRange,
  ) {}

  /** Opens a recording. If it cannot be read, the page stays as it is. */
  async read(file: Blob): Promise<void> {
    await this.#during('opening', async () => {
      const { readRecording } = await import('../../history/recording/read-recording.js');
      const recording = await readRecording(file);
      this.skipped = recording.skipped;
      this.cluster.open(recording);
      this.range.fix(openingSpan(recording.history, recording.header));
    });
  }

  /** The history as a file; null if it cannot be written. */
  async write(redacted: boolean): Promise<Blob | null> {
    const { from, to } = this.cluster.bounds;
    const options = { span: { from, to }, redacted, product: version, madeAt: Date.now() };
    let file: Blob | null = null;
    await this.#during('writing', async () => {
      const { writeRecording } = await import('../../history/recording/write-recording.js');
      file = await new Response(writeRecording(this.cluster.history, options)).blob();
    });
    return file;
  }

  close(): void {
    this.cluster.close();
    this.range.showPresent();
  }

  async #during(busy: 'opening' | 'writing', work: () => Promise<void>): Promise<void> {
    if (this.busy) return;
    this.busy = busy;
    this.trouble = null;
    try {
      await work();
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      this.trouble =
        error instanceof RecordingProblem
          ? inWords(error.fault)
          : `The browser could not do that: ${message}`;
    } finally {
      this.busy = null;
    }
  }
}

function inWords(fault: RecordingFault): string {
  switch (fault.kind) {
    case 'foreign':
      return 'This file is not a recording.';
    case 'newer':
      return `A later version of Quorate wrote this recording (format ${fault.version}): open it there.`;
    case 'damaged':
      return `The recording is corrupt in line ${fault.line}, at byte ${fault.byte} of its text. Nothing of it was opened.`;
    case 'too-large':
      return `The recording holds more than ${fault.limitBytes / 1024 / 1024} MiB, which is more than this page opens.`;
  }
}

export const [useRecordings, provideRecordings] = createContext<Recordings>();
