import { expect, it } from 'vitest';
import { textOf } from './shipped.js';

it.each([
  ['../.gitignore', ['quorate-cluster/', '/deploy/tokens']],
  ['Dockerfile.dockerignore', ['**/quorate-cluster', '**/tokens']],
])('%s leaves out keys and tokens', (file, patterns) => {
  expect(textOf(file).split('\n')).toEqual(expect.arrayContaining(patterns));
});
