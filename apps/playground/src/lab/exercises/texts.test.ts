import { describe, expect, test } from 'vitest';
import { check } from '../checker/check.js';
import { sourceAsPage } from '../../../raft-source.config.js';
import { findLesson } from '../../lessons/catalogue.js';
import { rulesId } from '../../lessons/figure-2.js';
import { compile } from '../sandbox/compile.js';
import { exercises, rules } from './catalogue.js';
import { followerCommit } from './logs.js';
import { exerciseLink } from './related.js';

test.each(exercises)('$id has a question of three sentences, and a lesson', (exercise) => {
  expect(exercise.question.match(/[.?]( |$)/g)).toHaveLength(3);
  expect(findLesson(exercise.lesson)?.id ?? rulesId).toBe(exercise.lesson);
});

describe.each(rules)('$id', ({ id, parameters, source, lesson }) => {
  test('is linked from its lesson', () => {
    expect(exerciseLink(lesson).href).toBe(`?lab=${id}`);
  });

  test('describes exactly the fields that the function gets', () => {
    let given: object[] = [];
    const spy = (...args: object[]): unknown => {
      given = args;
      throw new Error('One call is enough.');
    };
    check({ [id]: spy }, { runs: 20 });
    const names = (fields: object) => Object.keys(fields).sort();
    expect(given.map(names)).toEqual(Object.values(parameters).map(names));
  });

  test('links to one whole function of the library', () => {
    const [, marked = ''] = /<mark id="rule">([^]*)<\/mark>/.exec(sourceAsPage(source)) ?? [];
    const code = marked.replace(/^ *\/\*\*[^]*?\*\/\n/, '');
    expect(code.split('\n')[0]).toContain(`${source.name}(`);
    expect(code.split('{')).toHaveLength(code.split('}').length);
  });
});

test('a link to a function that the library lacks fails the build', () => {
  expect(() => sourceAsPage({ file: 'election.ts', name: 'judge' })).toThrow('does not have it');
});

test('the solution of followerCommit never lowers commitIndex', async () => {
  const decide = await compile('followerCommit', followerCommit.answer);
  expect(decide({ commitIndex: 2 }, { leaderCommit: 3, prevLogIndex: 1, entries: [] })).toBe(2);
});
