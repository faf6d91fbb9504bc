import { expect, test } from 'vitest';
import { TestCluster, until } from './test/cluster.js';
import { exchangeDigests } from './exchange-digests.js';

test('a member gets the latest digest of each other member that has one and answers', async () => {
  await using cluster = new TestCluster();
  const [n1, n2, n3] = await cluster.form(3);
  await until(n1, ({ connections }) => connections.every(({ connected }) => connected));
  const seen = async () => Object.fromEntries(await exchangeDigests(n1.node, 'one'));
  expect(await seen()).toEqual({});
  await exchangeDigests(n2!.node, 'old');
  await exchangeDigests(n3!.node, 'three');
  expect(await seen()).toEqual({ n2: 'old', n3: 'three' });
  await exchangeDigests(n2!.node, 'new');
  await n3!.node.close();
  expect(await seen()).toEqual({ n2: 'new' });
});
