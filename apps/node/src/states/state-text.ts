import type { StateValueKind } from '@quorate/contract';
import { startOf } from '@quorate/http';
import { EarlierObject } from '@quorate/typed/internals';
import { type Child, kindOf, StateValues } from './state-values.js';

/** The greatest length of a value inside the preview of a collection. */
const innerLength = 24;
const innerItems = 5;
export const lineLength = 300;

const brackets = {
  object: ['{', '}'],
  array: ['[', ']'],
  map: ['Map {', '}'],
  set: ['Set {', '}'],
} as const;

/** Looks only at the beginning of a value, and never below its children. */
export function previewOf(value: unknown, maxLength: number, values: StateValues): string {
  const kind = kindOf(value);
  if (kind !== 'object' && kind !== 'array' && kind !== 'map' && kind !== 'set') {
    return startOf(leafText(value, maxLength), maxLength);
  }
  const itemText = ({ key, value: item }: Child) => {
    if (kind === 'object') return `${startOf(String(key), innerLength)}: ${innerText(item)}`;
    return kind === 'map' ? `${innerText(key)} => ${innerText(item)}` : innerText(item);
  };
  const items = values
    .childrenOf(value, 0, innerItems + 1)
    .map((child) => (child.position < innerItems ? itemText(child) : '…'));
  const [open, close] = brackets[kind];
  return startOf(`${open}${items.join(', ')}${close}`, maxLength);
}

/** Values with all their levels, separated by commas, as far as one line has room. So a cycle ends, too. */
export function lineOf(items: readonly unknown[]): string {
  const values = new StateValues();
  let line = '';
  function addChildren(parent: unknown, kind: StateValueKind): void {
    for (const { position, key, value } of values.childrenOf(parent, 0, lineLength)) {
      if (line.length > lineLength) return;
      if (position > 0) line += ', ';
      if (kind === 'object') line += `${startOf(String(key), lineLength)}: `;
      if (kind === 'map') add(key, ' => ');
      add(value);
    }
  }
  function add(value: unknown, after = ''): void {
    const kind = kindOf(value);
    if (value instanceof EarlierObject) line += `(the object from ${pathText(value.path) || '/'})`;
    else if (kind === 'object' || kind === 'array' || kind === 'map' || kind === 'set') {
      line += brackets[kind][0];
      addChildren(value, kind);
      line += brackets[kind][1];
    } else {
      const text = startOf(leafText(value, lineLength), lineLength);
      line += kind === 'string' ? JSON.stringify(text) : text;
    }
    line += after;
  }
  addChildren(items, 'array');
  return startOf(line, lineLength);
}

/** A path for people to read, such as `/items/apple`. Nothing in it is escaped. */
export function pathText(keys: readonly unknown[]): string {
  const steps = keys.map((key) =>
    key instanceof EarlierObject ? '(an object)' : previewOf(key, lineLength, new StateValues()),
  );
  return startOf(['', ...steps].join('/'), lineLength);
}

function innerText(value: unknown): string {
  const kind = kindOf(value);
  if (kind === 'object' || kind === 'array' || kind === 'map' || kind === 'set') {
    return brackets[kind].join('…');
  }
  const text = startOf(leafText(value, innerLength), innerLength);
  return kind === 'string' ? JSON.stringify(text) : text;
}

/** It may be longer than `maxLength`. */
function leafText(value: unknown, maxLength: number): string {
  if (value instanceof Date) {
    return Number.isNaN(value.getTime()) ? 'Invalid Date' : value.toISOString();
  }
  if (ArrayBuffer.isView(value)) {
    const length = Math.min(value.byteLength, maxLength);
    return Buffer.from(value.buffer, value.byteOffset, length).toString('hex');
  }
  if (typeof value === 'bigint') return `${value}n`;
  return Object.is(value, -0) ? '-0' : String(value);
}
