import { checkOptions, type OptionNames, plainOptions } from '../../check-options.js';
import type { SnapshotInfo } from '../../core/snapshot.js';
import { RaftError } from '../../errors.js';
import type { SnapshotStore } from '../../storage/snapshot-store.js';
import type { Caller } from '../../driver/calls/caller.js';
import type { Driver } from '../../driver/driver.js';
import type { CallOptions } from '../../driver/options.js';
import { exported, exportedBytes } from '../../driver/snapshots/snapshot-stream.js';
import { callOptions } from '../../driver/validate-options.js';

const snapshotMs = 600_000;

export interface ExportOptions extends CallOptions {
  /** Called before the first bytes, with the description of the snapshot and the length of the whole export. */
  readonly chosen?: (snapshot: SnapshotInfo, bytes: number) => void;
}

const exportOptions: OptionNames<ExportOptions> = { chosen: true, ...callOptions };

/** Takes and exports snapshots on request. */
export class OwnSnapshots {
  constructor(
    /** undefined on a node that keeps its whole log. */
    private readonly store: SnapshotStore | undefined,
    private readonly driver: Driver,
    private readonly caller: Caller<unknown>,
  ) {}

  async take(options: CallOptions): Promise<SnapshotInfo> {
    checkOptions('snapshot', options, callOptions);
    const { driver, caller } = this;
    const terms = caller.begin({ timeoutMs: snapshotMs, ...plainOptions(options, callOptions) });
    const { snapshots } = driver;
    if (snapshots === null) throw noSnapshots();
    if (driver.appliedIndex === 0) throw driver.failures.refused('not-bootstrapped');
    return caller.prepare((snapshots.rescue ?? snapshots.taker).ask(), terms, 'unknown');
  }

  async *export(given: ExportOptions): AsyncGenerator<Uint8Array> {
    checkOptions('exportSnapshot', given, exportOptions);
    const { chosen, ...options } = plainOptions(given, exportOptions);
    const { core, snapshots, isVolumeLost } = this.driver;
    const store = snapshots?.rescue?.store ?? this.store;
    const snapshot = (isVolumeLost ? null : core.snapshot) ?? (await this.take(options));
    if (store === undefined) throw noSnapshots();
    const release = store.hold?.(snapshot);
    try {
      chosen?.(snapshot, exportedBytes(snapshot));
      yield* exported(store, snapshot);
    } finally {
      release?.();
    }
  }
}

export function noSnapshots(): RaftError {
  const message =
    'this node takes no snapshots. It needs a state machine with snapshot and restore, and a snapshot store.';
  return new RaftError('invalid-argument', message, { outcome: 'not-applied', retryable: false });
}
