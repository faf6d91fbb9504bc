import type { TracedMessage } from '@quorate/contract';
import { isPositive, isReply, kindOf } from '../../../history/flights/message-kind.js';
import { termColour } from '../../../ui/palette.js';
import type { Pen } from '../../../ui/pen.js';
import type { Point } from './layout.js';
import { messageShapes } from './message-shapes.js';
import type { Sprite } from './sprites.js';

/** @param label drawn instead of the shape of the message */
export function paintMessage(pen: Pen, sprite: Sprite & Point, label: string | null): void {
  const { context, palette } = pen;
  const { x, y, message, isLost } = sprite;
  context.save();
  context.translate(x, y);
  context.fillStyle = context.strokeStyle = isLost ? palette.crit : colourOf(pen, message);
  context.lineWidth = 2.5;
  if (isLost) context.stroke(pathOf('M-5-5 5 5M5-5-5 5'));
  else if (label !== null) paintLabel(pen, label, isPositive(message) === false);
  else paintShape(pen, message);
  context.restore();
}

function colourOf({ palette }: Pen, message: TracedMessage): string {
  if (isPositive(message) === false) return palette.crit;
  return message.type === 'vote-response' ? palette.ok : termColour(palette, message.term);
}

function paintShape({ context, palette, width }: Pen, message: TracedMessage): void {
  const path = pathOf(messageShapes[kindOf(message) ?? 'unknown']);
  if (width > 500) context.scale(1.25, 1.25);
  context.lineWidth = 1.3;
  if (isReply(message)) context.fillStyle = palette.surface;
  context.fill(path, 'evenodd');
  if (isReply(message)) context.stroke(path);
}

/** A refusal is hollow, so that it differs in more than its colour. */
function paintLabel({ context, palette }: Pen, label: string, isRefusal: boolean): void {
  context.font = '600 11px system-ui, sans-serif';
  context.textAlign = 'center';
  context.lineWidth = 1.5;
  const width = context.measureText(label).width + 10;
  if (isRefusal) context.fillStyle = palette.surface;
  else context.strokeStyle = palette.surface;
  context.beginPath();
  context.roundRect(-width / 2, -9, width, 18, 9);
  context.fill();
  context.stroke();
  context.fillStyle = context.strokeStyle;
  context.fillText(label, 0, 4);
}

const paths = new Map<string, Path2D>();

function pathOf(outline: string): Path2D {
  const path = paths.get(outline) ?? new Path2D(outline);
  paths.set(outline, path);
  return path;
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
