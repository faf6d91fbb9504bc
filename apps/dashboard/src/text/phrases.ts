import { integer } from './notation.js';
import { visible } from './visible.js';

/** `n1`, `n1 and n2`, `n1, n2 and n3` */
export function list(words: readonly string[], and = 'and'): string {
  if (words.length < 2) return words.join('');
  return `${words.slice(0, -1).join(', ')} ${and} ${words.at(-1) ?? ''}`;
}

/** `n1, n2 | n3, n4`: the sides of a split. */
export const groupList = (groups: readonly (readonly string[])[]): string =>
  groups.map((group) => group.join(', ')).join(' | ');

/** The form of a verb that fits these subjects. */
export const verb = (subjects: readonly string[], one: string, many: string): string =>
  subjects.length === 1 ? one : many;

/** `a/ is full`, `a/ and 2 more are full` */
export const firstAndRestAre = ([first = '', ...rest]: readonly string[], state: string): string =>
  `${visible(first)} ${rest.length === 0 ? 'is' : `and ${integer(rest.length)} more are`} ${state}`;

/** `1 voter`, `2 voters` */
export function count(number: number, one: string, many = `${one}s`): string {
  return `${integer(number)} ${number === 1 ? one : many}`;
}

/** A sentence for each kind of an object. */
export type Sentences<T extends { readonly kind: string }> = {
  readonly [K in T['kind']]: (it: Extract<T, { readonly kind: K }>) => string;
};

/** The sentence for an object. */
export function say<T extends { readonly kind: string }>(sentences: Sentences<T>, it: T): string {
  const sentence = sentences[it.kind as T['kind']] as (it: T) => string;
  return sentence(it);
}
