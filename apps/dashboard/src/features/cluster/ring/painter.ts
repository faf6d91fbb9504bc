import type { TracedMessage } from '@quorate/contract';
import { isPositive, isReply, kindOf } from '../../../history/flights/message-kind.js';
import { termColour } from '../../../ui/palette.js';
import type { Pen } from '../../../ui/pen.js';
import type { Point } from './layout.js';
import type { Sprite } from './sprites.js';

/** @param label null for a dot instead of an arrow, when time is too fast to read or the label has no space */
export function paintMessage(
  pen: Pen,
  { x, y, message, isLost }: Sprite & Point,
  [from, to]: [Point, Point],
  label: string | null,
): void {
  const { context, palette } = pen;
  context.save();
  context.translate(x, y);
  context.fillStyle = context.strokeStyle = isLost ? palette.crit : colourOf(pen, message);
  context.lineWidth = isLost ? 2.5 : 1.5;
  if (isLost) context.stroke(new Path2D('M-5-5 5 5M5-5-5 5'));
  else if (label === null) paintDot(pen, message);
  else paintArrow(pen, message, label, Math.atan2(to.y - from.y, to.x - from.x));
  context.restore();
}

function colourOf({ palette }: Pen, message: TracedMessage): string {
  if (isPositive(message) === false) return palette.crit;
  return message.type === 'vote-response' ? palette.ok : termColour(palette, message.term);
}

function paintDot({ context, palette }: Pen, message: TracedMessage): void {
  if (isReply(message)) context.fillStyle = palette.surface;
  context.beginPath();
  context.arc(0, 0, kindOf(message) === 'heartbeat' ? 3 : 5.5, 0, 2 * Math.PI);
  context.fill();
  context.stroke();
  // The colours of some terms are close to red.
  if (isPositive(message) === false) context.strokeRect(-3, 0, 6, 0);
}

/** Half the height of a label, px. */
export const halfHeight = 8;

/** Also sets the font of labels. */
export function halfWidthOf({ context }: Pen, label: string): number {
  context.font = '600 11px system-ui, sans-serif';
  return context.measureText(label).width / 2 + 5;
}

/** An upright label with a tip that points to the receiver. An answer is hollow. */
function paintArrow(pen: Pen, message: TracedMessage, name: string, angle: number): void {
  const { context, palette, width } = pen;
  // On a phone, the names of all heartbeats would hide the other messages.
  const label = message.type === 'heartbeat' && width < 500 ? '♥' : name;
  context.textAlign = 'center';
  const halfWidth = halfWidthOf(pen, label);
  const toEdge = Math.min(
    halfWidth / Math.abs(Math.cos(angle)),
    halfHeight / Math.abs(Math.sin(angle)),
  );
  context.rotate(angle);
  context.fill(new Path2D(`M${toEdge + 17} 0l-10-5v4H0v2H${toEdge + 7}v4Z`));
  context.rotate(-angle);
  if (isReply(message)) context.fillStyle = palette.surface;
  else context.strokeStyle = palette.surface;
  context.beginPath();
  context.roundRect(-halfWidth, -halfHeight, 2 * halfWidth, 2 * halfHeight, halfHeight);
  context.fill();
  context.stroke();
  context.fillStyle = context.strokeStyle;
  context.fillText(label, 0, 4);
}

export function labelOf(message: TracedMessage, hasIndexes: boolean): string {
  const { type, entries } = message;
  const kind = kindOf(message);
  if (isPositive(message) === false) return 'no';
  if (isReply(message)) return kind === 'heartbeat' ? 'ok' : 'yes';
  if (kind === 'vote' || kind === 'pre-vote') return `${kind}?`;
  if (!entries || !hasIndexes) return kind ?? type;
  const { from, to } = entries;
  return from === to ? `entry ${from}` : `entries ${from}–${to}`;
}

/** Dashes along a lane with too many messages to draw each one. */
export function paintStream(
  { context, palette }: Pen,
  [from, to]: [Point, Point],
  width: number,
  offset: number,
): void {
  context.save();
  context.strokeStyle = palette['control-line'];
  context.lineWidth = width;
  context.setLineDash([9, 7]);
  context.lineDashOffset = -offset;
  context.beginPath();
  context.moveTo(from.x, from.y);
  context.lineTo(to.x, to.y);
  context.stroke();
  context.restore();
}

/** @param share the time until the election timeout, as a part of the longest timeout */
export function paintTimer(
  { context, palette }: Pen,
  { x, y }: Point,
  radius: number,
  share: number,
): void {
  const arc = (colour: string, length: number) => {
    context.strokeStyle = colour;
    context.beginPath();
    context.arc(x, y, radius, -Math.PI / 2, (length * 2 - 0.5) * Math.PI);
    context.stroke();
  };
  context.lineWidth = 4;
  arc(palette.line, 1);
  arc(palette.follower, share);
}
