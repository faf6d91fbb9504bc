import { expect, it } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };

// npm refuses an installed version outside of the range, even if the peer is optional.
it.each(Object.entries(manifest.peerDependencies))(
  'the package can be installed without %s, and beside each of its versions',
  (name, range) => {
    expect(range).toBe('*');
    expect(manifest.peerDependenciesMeta).toHaveProperty([name], { optional: true });
  },
);
