import { expect, test, vi } from 'vitest';
import type { Pen } from '../../../ui/pen.js';
import { paintTape } from './paint-tape.js';

test.each([
  [200, 'n1 leads term 2'],
  [60, 'term 2'],
  [20, '2'],
])('a term that is %i px wide is labelled “%s”', (width, label) => {
  const fillText = vi.fn();
  const measureText = (text: string) => ({ width: 6 * text.length });
  const context = { fillRect: vi.fn(), fillText, measureText };
  const span = { from: 0, to: 1 };
  const periods = [{ ...span, term: 2, leader: 'n1' }];
  const tape = { span, periods, noData: [], writes: [], faults: [], marks: [] };
  paintTape({ context, palette: {}, width } as unknown as Pen, tape);
  expect(fillText.mock.calls.map(([text]) => text as string)).toEqual([label]);
});
