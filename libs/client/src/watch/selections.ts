import { maxWatchNames, namesOf, type Selection } from '@quorate/contract';
import { must } from '../error.js';
import { queryText } from '../http/urls.js';
import { checkKey } from '../keys/values.js';
import type { Watched } from './events.js';

/** By default, nginx refuses a URL of 8 KiB. */
export const maxQueryLength = 7000;

/**
 * A node checks the names, too. These checks keep one wrong watch from failing a shared stream.
 * @throws QuorateError
 */
export function selectionOf(watched: Watched): Selection {
  const {
    prefix = [],
    key = [],
    lock = [],
  } = typeof watched === 'string' ? { prefix: watched } : { ...watched };
  const selection = { prefix: [prefix].flat(), key: [key].flat(), lock: [lock].flat() };
  const names = namesOf(selection);
  must(names.length > 0, 'Name a prefix, key or lock to watch.');
  for (const name of names) checkKey(name, 'watched name');
  must(
    ![...selection.key, ...selection.lock].includes(''),
    'A watched key or lock cannot be empty.',
  );
  must(
    fitsOneStream(selection),
    `A watch can have at most ${maxWatchNames} names, which take at most ${maxQueryLength} characters in a URL. Use several watches.`,
  );
  return selection;
}

export function unionOf(parts: readonly { readonly selection: Selection }[]): Selection {
  const all = (kind: keyof Selection) => [
    ...new Set(parts.flatMap(({ selection }) => selection[kind])),
  ];
  return { prefix: all('prefix'), key: all('key'), lock: all('lock') };
}

export function fitsOneStream(selection: Selection, maxLength = maxQueryLength): boolean {
  return namesOf(selection).length <= maxWatchNames && queryText(selection).length <= maxLength;
}
