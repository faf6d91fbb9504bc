import { type Child, kindOf, type StateValues } from './state-values.js';

/** The greatest length of a value inside the preview of a collection. */
const innerLength = 24;
const innerItems = 5;

const brackets = {
  object: ['{', '}'],
  array: ['[', ']'],
  map: ['Map {', '}'],
  set: ['Set {', '}'],
};

/** Looks only at the beginning of a value, and never below its children. */
export function previewOf(value: unknown, maxLength: number, values: StateValues): string {
  const kind = kindOf(value);
  if (kind !== 'object' && kind !== 'array' && kind !== 'map' && kind !== 'set') {
    return cut(leafText(value, maxLength), maxLength);
  }
  const itemText = ({ key, value: item }: Child) => {
    if (kind === 'object') return `${cut(String(key), innerLength)}: ${innerText(item)}`;
    return kind === 'map' ? `${innerText(key)} => ${innerText(item)}` : innerText(item);
  };
  const items = values
    .childrenOf(value, 0, innerItems + 1)
    .map((child) => (child.position < innerItems ? itemText(child) : '…'));
  const [open, close] = brackets[kind];
  return cut(`${open}${items.join(', ')}${close}`, maxLength);
}

function cut(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  // Not between the halves of a character.
  return `${text.slice(0, maxLength - 1).replace(/\p{Cs}$/u, '')}…`;
}

function innerText(value: unknown): string {
  const kind = kindOf(value);
  if (kind === 'object' || kind === 'array' || kind === 'map' || kind === 'set') {
    return brackets[kind].join('…');
  }
  const text = cut(leafText(value, innerLength), innerLength);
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
