import { all, committedOn, failed, is, logsAgree, succeeded } from '../../scripts/conditions.js';
import { call, fastUntil, founded, paperCluster, until } from '../../scripts/moves.js';
import type { Move } from '../../scripts/scripted-simulation.js';
import { atEntry, type Client, type Lesson, no, results, right, t, yes } from '../lesson.js';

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
  request: t('take the lock', 'Sperre nehmen'),
  result: t(`token ${token}`, `Token ${token}`),
  tone: 'good',
});

const writer = (name: string, token: number, value: string) => ({
  name,
  node: 'n1',
  request: t(`“${value}”, token ${token}`, `„${value}“, Token ${token}`),
  call: value,
});

const paused: Client = {
  name: 'A',
  request: t(`has token ${a.token}`, `hat Token ${a.token}`),
  result: t('paused', 'steht still'),
};

const wroteBlue: Client = { ...writer('B', b.token, 'blue'), ...results.done };

export const fencingToken: Lesson = {
  id: 'fencing-token',
  title: t('A paused lock holder', 'Eine Sperre, deren Inhaber stillsteht'),
  setup: paperCluster(3),
  shows: ['roles', 'values', 'logs'],
  steps: [
    {
      moves: [founded, takeLock(a.lease, 1000)],
      goal: granted(a.token),
      seen: t(
        'Client A has taken a lock. It has a *lease* on it, which it must renew every second. The number of the entry that granted the lock is its *fencing token*.',
        'Client A hat eine Sperre genommen. Er hat dafür eine *Lease*, die er jede Sekunde erneuern muss. Die Nummer des Eintrags, der die Sperre vergab, ist sein *Fencing-Token*.',
      ),
      pointers: atEntry(['n1'], a.token, t(`A: token ${a.token}`, `A: Token ${a.token}`)),
      clients: [holder('A', a.token)],
    },
    {
      question: t(
        'A is paused for longer than that. Can B take the lock?',
        'A steht länger als das still. Kann B die Sperre nehmen?',
      ),
      answers: [right(yes), no],
      moves: [fastUntil(is('n1', { commitIndex: b.lease - 1 })), takeLock(b.lease, 60_000)],
      goal: granted(b.token),
      seen: t(
        'The leader notes its clock (◷) in the log, so all nodes see the lease expire. B gets the lock with a higher token. A knows nothing of this.',
        'Der Leader notiert seine Uhr (◷) im Log, so sehen alle Knoten die Lease ablaufen. B bekommt die Sperre mit einem höheren Token. A weiß davon nichts.',
      ),
      pointers: atEntry(['n1'], b.token, t(`B: token ${b.token}`, `B: Token ${b.token}`), 'good'),
      clients: [paused, holder('B', b.token)],
    },
    {
      button: t('Let B write “blue”', 'B „blue“ schreiben lassen'),
      moves: [writeWith(b.token, 'blue')],
      goal: all(succeeded('blue', `"index":${b.token + 1},`), logsAgree),
      seen: t(
        'B sends its token with the write, and the write succeeds.',
        'B sendet beim Schreiben sein Token mit, und es gelingt.',
      ),
      pointers: atEntry(
        ['n1'],
        b.token + 1,
        t(`token ${b.token}: applied`, `Token ${b.token}: angewendet`),
        'good',
      ),
      clients: [paused, wroteBlue],
    },
    {
      question: t(
        'A continues, and writes “red” with its token. What is the colour then?',
        'A läuft weiter und schreibt „red“ mit seinem Token. Welche Farbe gilt dann?',
      ),
      answers: [t('“red”', '„red“'), right(t('“blue”', '„blue“'))],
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
      seen: t(
        'The entry is committed, but changes nothing: each node sees that its token no longer holds the lock.',
        'Der Eintrag wird committet, ändert aber nichts: Jeder Knoten sieht, dass sein Token die Sperre nicht mehr hält.',
      ),
      pointers: atEntry(
        ['n1', 'n2', 'n3'],
        b.token + 2,
        t(`old token ${a.token}: no effect`, `altes Token ${a.token}: wirkungslos`),
        'bad',
      ),
      clients: [
        { ...writer('A', a.token, 'red'), result: t('refused', 'abgelehnt'), tone: 'bad' },
        wroteBlue,
      ],
    },
  ],
  remember: t(
    'A client can lose a lock without noticing. Only a checked token protects the data. Locks are not part of Raft: they rely on all nodes applying the same entries in the same order.',
    'Ein Client kann eine Sperre unbemerkt verlieren. Nur ein geprüftes Token schützt die Daten. Sperren gehören nicht zu Raft: Sie beruhen darauf, dass alle Knoten dieselben Einträge in derselben Reihenfolge anwenden.',
  ),
  source: { paper: '§5.3' },
};
