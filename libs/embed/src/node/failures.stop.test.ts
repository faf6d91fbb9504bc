import { readConfig } from '@quorate/embed/internals';
import { RaftError } from '@quorate/raft';
import { expect, it } from 'vitest';
import { describeStop } from './failures.js';

const details = { outcome: 'unknown', retryable: false } as const;

it('the last log line names the command that stopped the node, and the setting that skips it', () => {
  const entry = { index: 12, term: 3 };
  const error = new RaftError('stopped', 'n1 has stopped', { ...details, entry });
  const text = describeStop(error);
  expect(text).toMatch(/^n1 has stopped\. /);
  const [, value = ''] = /RAFT_SKIP_COMMANDS=(\S+)$/.exec(text) ?? [];
  expect(readConfig({ RAFT_SKIP_COMMANDS: value }, false).skipCommands).toEqual([entry]);
});

it('the last log line has only the error if no command has caused it', () => {
  expect(describeStop(new RaftError('stopped', 'n1 has stopped', details))).toBe('n1 has stopped');
});
