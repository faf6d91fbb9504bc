import { describe, expect, it, vi } from 'vitest';
import { ClusterIdentity } from './cluster-identity.js';

function identity(clusterId: string | null, adopt = (_id: string) => Promise.resolve()) {
  const stored = { nodeId: 'n1', incarnation: 'volume-1', clusterId };
  return new ClusterIdentity(stored, {}, { adopt });
}

describe('ClusterIdentity', () => {
  it('stores the cluster id before the founder uses it', async () => {
    const stored: string[] = [];
    const blank = identity(null, (id) => {
      stored.push(id);
      return Promise.resolve();
    });
    const bootstrapped = blank.bootstrap();
    expect(blank.clusterId).toBeNull();
    await bootstrapped;
    expect(stored).toEqual([blank.clusterId]);
  });

  it('stores the cluster id once for simultaneous bootstraps', async () => {
    const adopt = vi.fn(() => Promise.resolve());
    const blank = identity(null, adopt);
    await Promise.all([blank.bootstrap(), blank.bootstrap(), blank.bootstrap()]);
    expect(adopt).toHaveBeenCalledOnce();
  });

  it('refuses to join a cluster from the moment of a bootstrap', async () => {
    const blank = identity(null);
    const bootstrapped = blank.bootstrap();
    expect(blank.isFree).toBe(false);
    await bootstrapped;
  });

  it('allows a founder that crashed before its first entry to found the same cluster again', async () => {
    const blank = identity(null);
    await blank.bootstrap();
    const restarted = identity(blank.clusterId);
    await restarted.bootstrap();
    expect(restarted.clusterId).toBe(blank.clusterId);
  });

  it('refuses to found a cluster if the node belongs to another one', async () => {
    const adopted = identity('elsewhere');
    await expect(adopted.bootstrap()).rejects.toMatchObject({
      code: 'already-bootstrapped',
      outcome: 'not-applied',
      message: expect.stringContaining('elsewhere') as string,
    });
  });

  it('refuses to found a cluster while the node is joining another one', async () => {
    const blank = identity(null);
    const adoption = blank.adopt('elsewhere');
    expect(blank.isFree).toBe(false);
    await expect(blank.bootstrap()).rejects.toMatchObject({ code: 'already-bootstrapped' });
    await adoption;
  });

  it('can still join or found a cluster after an id could not be stored', async () => {
    const blank = identity(null, () => Promise.reject(new Error('disk full')));
    await expect(blank.adopt('c')).rejects.toThrow('disk full');
    expect(blank.clusterId).toBeNull();
    expect(blank.isFree).toBe(true);
  });
});
