import { fileURLToPath } from 'node:url';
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
