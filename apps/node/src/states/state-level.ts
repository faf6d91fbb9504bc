import type { StateChild, StateLevel, StateQuery } from '@quorate/contract';
import { stepTo, stepToKey, valueAt } from './state-paths.js';
import { previewOf } from './state-previews.js';
import { type Child, isCollection, kindOf, StateValues } from './state-values.js';

const previewLength = { own: 4096, child: 120 };

/** The value at a path, with one page of its children. null if the state has nothing there. */
export function levelOf(
  root: object,
  { path = '', start = 0, limit = 100 }: Pick<StateQuery, 'path' | 'start' | 'limit'>,
): Omit<StateLevel, 'index'> | null {
  const values = new StateValues();
  const found = valueAt(root, path, values);
  if (found === null) return null;
  const described = (value: unknown, at: string, maxLength: number) => ({
    path: at,
    kind: kindOf(value),
    size: values.sizeOf(value),
    preview: previewOf(value, maxLength, values),
  });
  const childOf = (child: Child): StateChild => ({
    key: previewOf(child.key, previewLength.child, values),
    keyPath: isCollection(child.key) ? path + stepToKey(child) : null,
    ...described(child.value, path + stepTo(child, found.value), previewLength.child),
  });
  const children = values.childrenOf(found.value, start, limit + 1);
  return {
    ...described(found.value, path, previewLength.own),
    children: children.slice(0, limit).map(childOf),
    next: children.length > limit ? start + limit : null,
  };
}
