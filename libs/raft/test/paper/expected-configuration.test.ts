import { describe, expect, test } from 'vitest';
import type { MembershipChange } from '../../src/core/configuration.js';
import { Network } from '../cluster/network.js';
import { member } from '../cluster/server.js';

const promoteS4: MembershipChange = { type: 'promote', id: 'S4' };
const removeS2: MembershipChange = { type: 'remove', id: 'S2' };

/** S1 leads S2 and S3, and S4 is a learner. The configuration has index 1. */
function withLearner(): Network {
  const net = new Network({ members: ['S1', 'S2', 'S3', member('S4', 'learner')] });
  net.elect('S1');
  return net;
}

describe('a membership change with an expected configuration', () => {
  test('a change that expects the current configuration is made', () => {
    const net = withLearner();
    const request = net.change('S1', promoteS4, 1);
    expect(net.answer('S1', request)).toMatchObject({ type: 'appended', index: 4 });
  });

  test('a change that expects an older configuration is refused and changes nothing', () => {
    const net = withLearner();
    net.change('S1', promoteS4);
    net.settle();
    const request = net.change('S1', removeS2, 1);
    expect(net.answer('S1', request)).toMatchObject({ refusal: 'configuration-changed' });
    expect(net.log('S1')).toEqual([1, 2, 2, 2]);
  });

  test('a change is refused as in progress while a newer configuration is not committed', () => {
    const net = withLearner();
    net.change('S1', promoteS4);
    const request = net.change('S1', removeS2, 1);
    expect(net.answer('S1', request)).toMatchObject({ refusal: 'change-in-progress' });
  });

  test('a forwarded change that expects an older configuration is refused', () => {
    const net = withLearner();
    const request = net.change('S2', promoteS4, 7);
    net.settle();
    expect(net.answer('S2', request)).toMatchObject({ refusal: 'configuration-changed' });
  });
});
