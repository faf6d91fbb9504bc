import { expect, it, onTestFinished, vi } from 'vitest';
import { connectNode } from './connect.js';
import { after, FakeCluster } from './test/fake-cluster.js';

it('writes and warnings work in the Edge Runtime, where the functions of Node.js throw', async () => {
  const cluster = new FakeCluster();
  const refuse = () => expect.unreachable('A Node.js API is used');
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  vi.spyOn(process, 'emitWarning').mockImplementation(refuse);
  vi.stubGlobal('EdgeRuntime', 'edge-runtime').stubGlobal('setImmediate', refuse);
  onTestFinished(() => void vi.unstubAllGlobals().restoreAllMocks());
  for (const db of [cluster.connect(), connectNode('http://n1', { fetch: cluster.fetch })]) {
    expect(await after(100, db.set('a', '1'))).toMatchObject({ index: 1 });
    await after(100, db.setLimit('edge/*', '1MiB'));
  }
  expect(warn).toHaveBeenCalledOnce();
});
