import { expect, it } from 'vitest';
import { memberAdvice } from './setting-advice.js';

it('a node with an empty volume gets advice only if the list lacks its id', () => {
  const adviceFor = (id: string) =>
    memberAdvice([{ id: 'n1', address: 'a:9000' }], {
      id,
      configuration: { members: [] } as never,
    });
  expect(adviceFor('n1')).toEqual([]);
  expect(adviceFor('n4')).toEqual([
    expect.stringMatching(/is n4, but RAFT_INITIAL_MEMBERS has only n1/),
  ]);
});
