import { fileURLToPath } from 'node:url';
import { compileFunction } from 'node:vm';
import { rolldown } from 'rolldown';
import { expect, it } from 'vitest';

const cwd = fileURLToPath(new URL('..', import.meta.url));

it('in a browser, with() rejects a call instead of skipping the override of its action', async () => {
  const bundle = await rolldown({ cwd, platform: 'browser', input: '@quorate/typed' });
  const { code } = (await bundle.generate({ format: 'cjs' })).output[0];
  const library = {} as typeof import('../src/index.js');
  (compileFunction(code, ['exports']) as (exports: object) => void)(library);
  class Account extends library.Replicated({ paid: 0 }, { pay: (state) => ++state.paid }) {
    override pay = () => Promise.reject(new Error('not allowed'));
  }
  await expect(new Account().withKey('k').pay()).rejects.toThrow('Give that method another name');
});
