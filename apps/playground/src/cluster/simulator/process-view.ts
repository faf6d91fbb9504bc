import { encodeCommand, KvStateMachine } from '@quorate/kv';
import type { LoggedEntry } from '@quorate/raft';
import { LogView } from '@quorate/raft/internals';
import { decodeCommand, type Process } from '@quorate/raft-sim/parts';
import { nodeStatus, TraceService } from '@quorate/services';
import type { WatchedNode } from '../run.js';

/** Shows the node of a process of the simulator. */
export class ProcessView implements WatchedNode {
  readonly trace: TraceService;
  /** The simulator has a state machine of its own, so the page finds no keys here. */
  readonly store = new KvStateMachine();
  readonly raft: WatchedNode['raft'];

  constructor(
    private readonly process: Process,
    readonly run: string,
  ) {
    const log = { value: new KeyLogView(process.core.log) };
    const raft = Object.create(process.raft, { log }) as Process['raft'];
    this.raft = raft;
    this.trace = new TraceService(raft, run);
  }

  get status() {
    return nodeStatus(this.raft.status, this.process.ledger.size, null);
  }
}

/** The simulator's commands as those of the key-value store, which the page can read. */
class KeyLogView extends LogView {
  override entries(...range: Parameters<LogView['entries']>): readonly LoggedEntry[] {
    return super.entries(...range).map((entry) => {
      return entry.command === null ? entry : { ...entry, command: asKeyCommand(entry.command) };
    });
  }
}

function asKeyCommand(data: Uint8Array): Uint8Array {
  const { key, action } = decodeCommand(data);
  const name = `key ${key}`;
  if (action.type === 'remove' || action.value === null) {
    return encodeCommand({ type: 'remove', key: name });
  }
  return encodeCommand({ type: 'set', key: name, value: Buffer.from(String(action.value)) });
}
