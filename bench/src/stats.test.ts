import { expect, test } from 'vitest';
import { median, quantile, spread, uncertainty } from './stats.js';

test('the median of an even number of values is the mean of the two middle values', () => {
  expect(median([4, 1, 3, 2])).toBe(2.5);
  expect(median([3, 1, 2])).toBe(2);
});

test('a quantile between two values is interpolated linearly', () => {
  const tens = [10, 20, 30, 40, 50];
  expect([0, 0.25, 0.9, 1].map((share) => quantile(tens, share))).toEqual([10, 20, 46, 50]);
  expect(quantile([], 0.5)).toBeNaN();
});

test('the spread is the range of the values divided by their median, and 0 for one value', () => {
  expect(spread([90, 100, 120])).toBeCloseTo(0.3);
  expect(spread([100])).toBe(0);
});

test('four times as many values halve the uncertainty of the median', () => {
  const few = Array.from({ length: 25 }, (_, at) => at / 24);
  const many = [...few, ...few, ...few, ...few];
  expect(uncertainty(few)).toBeCloseTo(0.0926, 3);
  expect(uncertainty(many)).toBeCloseTo(uncertainty(few) / 2, 2);
});
