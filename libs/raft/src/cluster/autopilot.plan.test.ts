import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect, it } from 'vitest';
import { majority } from '../core/quorum.js';
import { defaultAutopilot } from '../driver/options.js';
import { type AutopilotView, type Peer, plan } from './autopilot.js';

const rules = { ...defaultAutopilot, removeDeadAfterMs: 60_000, minVoters: null };
const dead = 120_000;
const healthyMs = 1000;

function peer(id: string, silentMs = 0, role: Peer['role'] = 'voter'): Peer {
  return { id, role, silentMs };
}

function view(peers: readonly Peer[], fields: Partial<AutopilotView> = {}): AutopilotView {
  const mostVoters = 1 + peers.filter(({ role }) => role === 'voter').length;
  return { peers, leaderVotes: true, mostVoters, settledMs: Infinity, healthyMs, ...fields };
}

function reasons(...args: Parameters<typeof plan>): Record<string, string> {
  return Object.fromEntries(plan(...args).keep.map(({ id, because }) => [id, because]));
}

describe('plan', () => {
  it('keeps a server that has been silent for less than the configured time', () => {
    const peers = [peer('n2'), peer('n3'), peer('n4', 59_999)];
    expect(plan(view(peers), rules)).toEqual({ remove: null, keep: [] });
  });

  it('removes a dead voter from a cluster of four, but not of three', () => {
    const three = [peer('n2'), peer('n3'), peer('n4', dead)];
    expect(plan(view(three), rules)).toEqual({ remove: three[2], keep: [] });
    expect(reasons(view(three.slice(1)), rules)).toEqual({ n4: 'min-voters' });
  });

  it('removes only one dead server at a time, the one that has been silent for the longest time', () => {
    const peers = [peer('n2'), peer('n3'), peer('n4', dead), peer('n5', dead + 1)];
    expect(plan(view(peers), rules)).toMatchObject({
      remove: { id: 'n5' },
      keep: [{ id: 'n4', because: 'one-at-a-time' }],
    });
  });

  it('does not shrink a cluster of seven voters to three', () => {
    const peers = [peer('n2'), peer('n3'), peer('n4', dead)];
    expect(reasons(view(peers, { mostVoters: 7 }), rules)).toEqual({ n4: 'min-voters' });
    expect(plan(view(peers, { mostVoters: 5 }), rules).remove).toMatchObject({ id: 'n4' });
  });

  it('uses the configured minimum of voters instead of the default', () => {
    const peers = [peer('n2'), peer('n3'), peer('n4'), peer('n5', dead)];
    expect(reasons(view(peers), { ...rules, minVoters: 5 })).toEqual({ n5: 'min-voters' });
    const few = view([peer('n2'), peer('n3', dead)]);
    expect(plan(few, { ...rules, minVoters: 2 }).remove).toMatchObject({ id: 'n3' });
  });

  it('removes no voter if the remaining ones have no healthy quorum', () => {
    const peers = [peer('n2'), peer('n3', 5000), peer('n4', 5000), peer('n5', dead)];
    expect(reasons(view(peers), rules)).toEqual({ n5: 'quorum-at-risk' });
  });

  it('waits for the stabilization time after the last committed change', () => {
    const peers = [peer('n2'), peer('n3'), peer('n4', dead)];
    expect(reasons(view(peers, { settledMs: null }), rules)).toEqual({ n4: 'change-in-progress' });
    expect(reasons(view(peers, { settledMs: 9999 }), rules)).toEqual({ n4: 'not-settled' });
    expect(plan(view(peers, { settledMs: 10_000 }), rules).remove).toMatchObject({ id: 'n4' });
  });

  it('removes a dead learner regardless of the number of voters, even if dead voters are kept', () => {
    const peers = [peer('n2', dead + 1), peer('n3'), peer('n4', dead, 'learner')];
    expect(plan(view(peers), rules)).toMatchObject({
      remove: { id: 'n4' },
      keep: [{ id: 'n2', because: 'min-voters' }],
    });
  });

  it('does not count a leader that is not a voter', () => {
    const peers = [peer('n2'), peer('n3'), peer('n4', dead)];
    const left = view(peers, { leaderVotes: false, mostVoters: 3 });
    expect(reasons(left, rules)).toEqual({ n4: 'min-voters' });
  });

  const silence = fc.constantFrom(0, 500, 5000, dead, dead + 1);
  const roles = fc.constantFrom<Peer['role']>('voter', 'voter', 'voter', 'learner');
  const members = fc
    .array(fc.tuple(silence, roles), { maxLength: 8 })
    .map((all) => all.map(([silentMs, role], i) => peer(`n${i + 2}`, silentMs, role)));

  test.prop([members, fc.option(fc.integer({ min: 1, max: 9 }))])(
    'removes only the dead, one at a time, never below the minimum and never a quorum',
    (members, minVoters) => {
      const mostVoters = view(members).mostVoters;
      let peers = members;
      for (let step = 0; step <= members.length; step++) {
        const { remove, keep } = plan(view(peers, { mostVoters }), { ...rules, minVoters });
        const listed = [...keep, ...(remove === null ? [] : [remove])].map(({ id }) => id);
        const silent = peers.filter(({ silentMs }) => silentMs >= rules.removeDeadAfterMs);
        expect(listed.sort()).toEqual(silent.map(({ id }) => id).sort());
        if (remove === null) return;
        peers = peers.filter(({ id }) => id !== remove.id);
        if (remove.role === 'learner') continue;
        const voters = peers.filter(({ role }) => role === 'voter');
        const healthy = 1 + voters.filter(({ silentMs }) => silentMs <= healthyMs).length;
        const least = minVoters ?? Math.max(3, Math.floor(mostVoters / 2) + 1);
        expect(1 + voters.length).toBeGreaterThanOrEqual(least);
        expect(healthy).toBeGreaterThanOrEqual(majority(1 + voters.length));
      }
      expect.fail('the plan still removes a server after every member was removed');
    },
  );
});
