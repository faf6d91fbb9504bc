import { fileURLToPath } from 'node:url';
import { compileFunction } from 'node:vm';
import { rolldown } from 'rolldown';
import { expect, it } from 'vitest';

const cwd = fileURLToPath(new URL('..', import.meta.url));

it.each(['@quorate/raft', '@quorate/raft/internals'])(
  'a bundle of %s for a browser contains no module of Node.js',
  async (entry) => {
    const found: string[] = [];
    const bundle = await rolldown({
      cwd,
      platform: 'browser',
      input: 'all',
      plugins: [
        {
          name: 'everything that the entry exports',
          resolveId(id, importer) {
            if (id.startsWith('node:')) found.push(`${importer} imports ${id}`);
            return id === 'all' ? id : null;
          },
          load: (id) => (id === 'all' ? `export * from '${entry}'` : null),
        },
      ],
    });
    await bundle.generate();
    expect(found).toEqual([]);
  },
);

it('in a browser, with() rejects a call instead of skipping the override of its action', async () => {
  const bundle = await rolldown({ cwd, platform: 'browser', input: '@quorate/raft' });
  const { code } = (await bundle.generate({ format: 'cjs' })).output[0];
  const library = {} as typeof import('../src/browser.js');
  (compileFunction(code, ['exports']) as (exports: object) => void)(library);
  class Account extends library.Replicated({ paid: 0 }, { pay: (state) => ++state.paid }) {
    override pay = () => Promise.reject(new Error('not allowed'));
  }
  await expect(new Account().withKey('k').pay()).rejects.toThrow('Give that method another name');
});
