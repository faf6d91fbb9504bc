import { describe, expect, test } from 'vitest';
import { TestReplica } from '../../src/replica/sessions/test/replicas.js';

describe('thesis §6.3 linearizable semantics', () => {
  test('the id of a session is the index of its log entry, so no two sessions share one', () => {
    const replica = new TestReplica();
    expect(replica.take({ type: 'register', ttlMs: 1000 })).toMatchObject({ index: 1 });
    expect(replica.take({ type: 'register', ttlMs: 1000 })).toMatchObject({ index: 2 });
  });

  test('a repeated command of a session is not executed again and returns the first result', () => {
    const replica = new TestReplica();
    const session = replica.register();
    const first = replica.command(session, 1, 'x');
    replica.command(session, 2, 'y');
    expect(replica.command(session, 1, 'x')).toEqual(first);
    expect(replica.list.words).toEqual(['x', 'y']);
  });

  test('commands of a session that arrive in any order are executed once each', () => {
    const replica = new TestReplica();
    const session = replica.register();
    for (const sequence of [3, 1, 3, 2, 1]) replica.command(session, sequence, `c${sequence}`);
    expect(replica.list.words).toEqual(['c3', 'c1', 'c2']);
  });

  test('different sessions can use the same sequence numbers', () => {
    const replica = new TestReplica();
    const [a, b] = [replica.register(), replica.register()];
    replica.command(a, 1, 'x');
    replica.command(b, 1, 'x');
    expect(replica.list.words).toEqual(['x', 'x']);
  });

  test('results stay available while the client has not acknowledged an earlier command', () => {
    const replica = new TestReplica();
    const session = replica.register();
    const answers = [2, 3, 4].map((sequence) => replica.command(session, sequence, 'c'));
    expect([2, 3, 4].map((sequence) => replica.command(session, sequence, 'c'))).toEqual(answers);
  });

  test('a repeated command that the client has acknowledged is refused and not executed', () => {
    const replica = new TestReplica();
    const session = replica.register();
    replica.command(session, 1, 'x');
    replica.command(session, 2, 'y', 2);
    expect(replica.command(session, 1, 'x')).toBe('session-sequence');
    expect(replica.list.words).toEqual(['x', 'y']);
  });

  test('a late command with a lower acknowledgement does not revoke the higher one', () => {
    const replica = new TestReplica();
    const session = replica.register();
    replica.command(session, 1, 'x');
    replica.command(session, 3, 'z', 3);
    replica.command(session, 2, 'y', 1);
    expect(replica.list.words).toEqual(['x', 'z']);
  });
});

describe('thesis §6.3 expiry of sessions', () => {
  test('a command of an unknown or closed session is not executed', () => {
    const replica = new TestReplica();
    expect(replica.command(7, 1, 'x')).toBe('session-expired');
    const session = replica.register();
    replica.take({ type: 'close', session });
    expect(replica.command(session, 2, 'x')).toBe('session-expired');
    expect(replica.list.words).toEqual([]);
  });

  test('a session expires when the log has recorded more idle time than its ttl', () => {
    const replica = new TestReplica();
    const session = replica.register(2000);
    for (let i = 0; i < 2; i++) replica.elapse(1000);
    expect(replica.command(session, 1, 'x')).toMatchObject({ result: 'x is 1' });
    for (let i = 0; i < 3; i++) replica.elapse(1000);
    expect(replica.command(session, 1, 'x')).toBe('session-expired');
  });

  test('time before the last activity of a session does not count towards its expiry', () => {
    const replica = new TestReplica();
    const session = replica.register(2000);
    replica.elapse(1_000_000);
    replica.elapse(1999);
    expect(replica.take({ type: 'keep-alive', session })).toMatchObject({ term: 1 });
    replica.elapse(1_000_000);
    expect(replica.replica.sessions.status.count).toBe(1);
  });

  test('keep-alives extend a session, but do not restore an expired one', () => {
    const replica = new TestReplica();
    const session = replica.register(1000);
    for (let i = 0; i < 9; i++) {
      replica.elapse(900);
      replica.take({ type: 'keep-alive', session });
    }
    expect(replica.command(session, 1, 'x')).toMatchObject({ result: 'x is 1' });
    for (let i = 0; i < 2; i++) replica.elapse(1000);
    expect(replica.take({ type: 'keep-alive', session })).toBe('session-expired');
    expect(replica.command(session, 1, 'x')).toBe('session-expired');
  });

  test('a replica restored from a snapshot has the same sessions and results as the original', () => {
    const replica = new TestReplica();
    const session = replica.register(2000);
    const first = replica.command(session, 1, 'x');
    replica.elapse(1500);
    const other = replica.copy();
    expect(other.command(session, 1, 'x')).toEqual(first);
    for (let i = 0; i < 3; i++) other.elapse(1000);
    expect(other.command(session, 2, 'y')).toBe('session-expired');
  });
});
