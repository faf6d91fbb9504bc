import { expect, it } from 'vitest';
import { presentFolder, releases } from './packages.js';
import { typeDifferences } from './type-differences.js';

it.each(releases)('the type of each export of $version still accepts its uses', ({ folder }) => {
  expect(typeDifferences(folder, presentFolder)).toEqual([]);
});
