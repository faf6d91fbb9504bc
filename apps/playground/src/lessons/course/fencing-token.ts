import { all, committedOn, failed, is, logsAgree, succeeded } from '../../scripts/conditions.js';
import { call, fastUntil, bootstrapped, paperCluster, until } from '../../scripts/moves.js';
import type { Move } from '../../scripts/scripted-simulation.js';
import { atEntry, type Client, type Lesson, no, results, yes } from '../lesson.js';

// The id of a lease and the token of a lock are the indexes of the entries that grant them.
const a = { lease: 3, token: 5 };
const b = { lease: 9, token: 11 };

function takeLock(lease: number, ttlMs: number): Move[] {
  return [
    call('lease', 'n1', `POST /leases?ttlMs=${ttlMs}`),
    // The leader notes its time in the entry after a new lease.
    fastUntil(is('n1', { commitIndex: lease + 1 })),
    call('lock', 'n1', `POST /locks/colour?lease=${lease}`),
  ];
}

const granted = (token: number) => all(succeeded('lock', `"token":${token},`), logsAgree);

const writeWith = (token: number, value: string) =>
  call(value, 'n1', `PUT /kv/colour?lock=colour&token=${token}`, { body: value });

const holder = (name: string, token: number): Client => ({
  name,
  node: 'n1',
  request: 'take the lock',
  result: `token ${token}`,
  tone: 'good',
});

const writer = (name: string, token: number, value: string) => ({
  name,
  node: 'n1',
  request: `“${value}”, token ${token}`,
  call: value,
});

const paused: Client = {
  name: 'A',
  request: `has token ${a.token}`,
  result: 'paused',
};

const wroteBlue: Client = { ...writer('B', b.token, 'blue'), ...results.done };

export const fencingToken: Lesson = {
  id: 'fencing-token',
  title: 'Fencing tokens',
  setup: paperCluster(3),
  shows: ['roles', 'values', 'logs'],
  steps: [
    {
      moves: [bootstrapped, takeLock(a.lease, 1000)],
      goal: granted(a.token),
      seen: 'Client A has taken a lock. It has a *lease* on it, which it must renew every second. The number of the entry that granted the lock is its *fencing token*.',
      pointers: atEntry(['n1'], a.token, `A: token ${a.token}`),
      clients: [holder('A', a.token)],
    },
    {
      question: 'A is paused for longer than that. Can B take the lock?',
      answers: [yes, no],
      right: yes,
      moves: [fastUntil(is('n1', { commitIndex: b.lease - 1 })), takeLock(b.lease, 60_000)],
      goal: granted(b.token),
      seen: 'The leader notes its clock (◷) in the log, so all nodes see the lease expire. B gets the lock with a higher token. A knows nothing of this.',
      pointers: atEntry(['n1'], b.token, `B: token ${b.token}`, 'good'),
      clients: [paused, holder('B', b.token)],
    },
    {
      button: 'Let B write “blue”',
      moves: [writeWith(b.token, 'blue')],
      goal: all(succeeded('blue', `"index":${b.token + 1},`), logsAgree),
      seen: 'B sends its token with the write, and the write succeeds.',
      pointers: atEntry(['n1'], b.token + 1, `token ${b.token}: applied`, 'good'),
      clients: [paused, wroteBlue],
    },
    {
      question: 'A continues, and writes “red” with its token. What is the colour then?',
      answers: ['“red”', '“blue”'],
      right: '“blue”',
      moves: [
        writeWith(a.token, 'red'),
        until(failed('red', 'lock-lost')),
        call('read', 'n1', 'GET /kv/colour'),
      ],
      goal: all(
        failed('red', 'lock-lost'),
        succeeded('read', 'blue'),
        committedOn('red', 'n1', 'n2', 'n3'),
      ),
      seen: 'The entry is committed, but changes nothing: each node sees that its token no longer holds the lock.',
      pointers: atEntry(['n1', 'n2', 'n3'], b.token + 2, `old token ${a.token}: no effect`, 'bad'),
      clients: [{ ...writer('A', a.token, 'red'), result: 'rejected', tone: 'bad' }, wroteBlue],
    },
  ],
  remember:
    'A client can lose a lock without noticing. Only a checked token protects the data. Locks are not part of Raft: they rely on all nodes applying the same entries in the same order.',
  source: { paper: '§5.3' },
};
