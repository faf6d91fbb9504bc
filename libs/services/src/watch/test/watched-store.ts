import { type Cursor, type Selection, WatchEvent } from '@quorate/contract';
import { type KvCommand, KvStateMachine } from '@quorate/kv';
import { appliedTo, text } from '@quorate/kv/test/machine';
import { Budget } from '../../budget/budget.js';
import { History } from '../history.js';
import type { WatchSink } from '../sender.js';
import { type Watch, WatchHub, type WatchLimits } from '../watch-hub.js';

class Reader implements WatchSink {
  text = '';
  hasRoom = true;
  isEnded = false;

  /** Only the complete ones. */
  get events(): WatchEvent[] {
    return this.text
      .split('\n\n')
      .slice(0, -1)
      .map((event) => WatchEvent.parse(JSON.parse(event.match(/(?<=\ndata: ).*/g)!.join(''))));
  }

  /** For example `change 3`, `reset start` or `end too-slow`. */
  get summary(): string[] {
    return this.events.map((event) => {
      if (event.type === 'end') return `end ${event.error.code}`;
      return `${event.type} ${event.type === 'reset' ? event.reason : event.index}`;
    });
  }

  write(more: string): boolean {
    this.text += more;
    return this.hasRoom;
  }

  end(): void {
    this.isEnded = true;
  }
}

/** A store of the cluster `ours`. Nothing is sent before `send`, and no time passes but in `tick`. */
export class WatchedStore {
  readonly machine = new KvStateMachine();
  readonly hub: WatchHub;
  readonly tasks: (() => void)[] = [];
  index = 0;
  now = 0;

  constructor(
    {
      historyBytes = 32 * 1024 * 1024,
      ...limits
    }: Partial<WatchLimits> & { historyBytes?: number } = {},
    readonly budget = new Budget(64 * 1024 * 1024),
  ) {
    const soon = (task: () => void) => void this.tasks.push(task);
    this.hub = new WatchHub(
      this.machine,
      new History(this.machine, historyBytes),
      { soon, now: () => this.now, appliedIndex: () => this.index },
      budget,
      limits,
    );
  }

  apply(command: KvCommand): void {
    appliedTo(this.machine, command, ++this.index);
  }

  set(key: string, value: string | Uint8Array = ''): void {
    this.apply({ type: 'set', key, value: typeof value === 'string' ? text(value) : value });
  }

  open(...terms: Parameters<WatchedStore['openLater']>) {
    const reader = this.openLater(...terms);
    this.send();
    return reader;
  }

  /** Like `open`, but sends nothing yet. */
  openLater(names: Partial<Selection>, cursor: Cursor | number | null = null, hasRoom = true) {
    const reader = new Reader();
    const selection = { prefix: [], key: [], lock: [], ...names };
    const after = typeof cursor === 'number' ? { clusterId: 'ours', index: cursor } : cursor;
    const watch = this.hub.open({ selection, clusterId: 'ours', after }, reader);
    reader.hasRoom = hasRoom;
    return Object.assign(reader, { watch });
  }

  /** The reader takes all that it can get from now on. */
  readAll(reader: Reader & { readonly watch: Watch }): void {
    reader.hasRoom = true;
    reader.watch.drained();
    this.send();
  }

  send(): void {
    while (this.tasks.length > 0) this.tasks.shift()?.();
  }

  tick(ms: number): void {
    this.now += ms;
    this.hub.tick();
    this.send();
  }
}
