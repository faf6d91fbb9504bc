import { parseTokens } from '@quorate/http';
import { expect, it } from 'vitest';
import { answerAbout, askAbout, pointOf } from './token-equality.js';

const file =
  'reader 7c1f monitoring\nwriter 3f9c billing\nwriter:a/ reader:b/ reader:c/ 1d4e team\n';
const pointIn = (text: string) => pointOf(parseTokens(text));

function areEqual(one: string, other: string): boolean {
  const { question, isEqual } = askAbout(pointIn(one));
  return isEqual(answerAbout(pointIn(other), question));
}

it('files are equal whatever their comments, order and spaces', () => {
  expect(
    areEqual(
      file,
      '# ours\r\nWRITER  3f9c billing # new\r\n\r\nreader 7c1f monitoring\nreader:c/ reader:b/ writer:a/ 1d4e team',
    ),
  ).toBe(true);
  expect(areEqual(`${file}reader 9b2d 3f9c`, `reader 9b2d 3f9c\n${file}`)).toBe(true);
});

it.each([
  ['another token under the same name', file.replace('3f9c', '5e0a')],
  ['another role', file.replace('writer', 'operator')],
  ['another name', file.replace('billing', 'shop')],
  ['another prefix', file.replace('b/', 'd/')],
  ['a prefix that became writable', file.replace('reader:b/', 'writer:b/')],
  ['a token that lost its limits', file.replace('writer:a/ reader:b/ reader:c/', 'writer')],
  ['one more token', `${file}reader 9b2d alice`],
])('files with %s differ', (_, other) => {
  expect(areEqual(file, other)).toBe(false);
});

it('no value is sent twice, so none can be compared with that of a guess', () => {
  const own = pointIn(file);
  const { question } = askAbout(own);
  const sent = [1, 2].flatMap(() => [
    askAbout(own).question,
    ...Object.values(answerAbout(own, question)),
  ]);
  expect(new Set([own, question, ...sent]).size).toBe(8);
});

it.each(['0', 'f'])('a question that is all %s gets an answer', (digit) => {
  expect(answerAbout(pointIn(file), digit.repeat(64)).yours).toHaveLength(64);
});
