import type { Span } from '../../../history/recording/kept-record.js';

/** Start and end; the end is null if it is not over. */
interface Lasting {
  readonly from: number;
  readonly to: number | null;
}

/** Maps times to horizontal positions. */
export class Scale {
  constructor(readonly span: Span) {}

  /** Percent from the left. */
  at(t: number): number {
    const { from, to } = this.span;
    return (100 * (t - from)) / (to - from);
  }

  /** The time under a pointer, on an element that shows the whole span. */
  timeAt({ clientX }: PointerEvent, element: Element): number {
    const { left, width } = element.getBoundingClientRect();
    const share = Math.min(1, Math.max(0, (clientX - left) / width));
    return this.span.from + share * (this.span.to - this.span.from);
  }

  visible<T extends Lasting>(all: readonly T[]): T[] {
    return all.filter(({ from, to }) => from <= this.span.to && (to ?? Infinity) >= this.span.from);
  }

  /** Position and width of a bar as a style, with a minimum width. */
  bar({ from, to }: Lasting): string {
    const left = Math.max(0, this.at(from));
    const right = Math.min(100, this.at(to ?? this.span.to));
    return `left: ${left}%; width: max(2px, ${Math.max(0, right - left)}%)`;
  }
}
