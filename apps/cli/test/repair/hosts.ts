// The three programs that an operator repairs with the same manual.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { NodeMachine } from '@quorate/embed/internals';
import { root } from '@quorate/test-kit';
import { script } from '../quorate.js';

export interface Host {
  readonly name: string;
  /** The arguments of Node.js, for the project that `buildApplications` has made. */
  readonly program: (project: string) => string[];
  /** The folder of the default volumes. */
  readonly folder: string;
  /** The features of its state machine. */
  readonly features: readonly string[];
  readonly write: (urls: Urls, key: string, value: string) => Promise<Response>;
  readonly read: (urls: Urls, key: string) => Promise<unknown>;
}

interface Urls {
  /** That of the node's server. */
  readonly url: string;
  readonly applicationUrl: string;
}

const store = {
  features: new NodeMachine().features,
  write: ({ url }, key, body) => fetch(`${url}/kv/${key}`, { method: 'PUT', body }),
  read: async ({ url }, key) => (await fetch(`${url}/kv/${key}`)).text(),
} satisfies Partial<Host>;

export const hosts: readonly Host[] = [
  { ...store, name: 'quorate node', program: () => [script, 'node'], folder: '.quorate' },
  {
    ...store,
    name: 'embed',
    program: (project) => [join(project, 'embed.mjs')],
    folder: '.quorate-state',
  },
  {
    name: "the tutorial's Nest service",
    program: (project) => [join(project, 'dist/main.js')],
    folder: '.quorate-state',
    features: [],
    write: ({ applicationUrl }, key, value) =>
      fetch(`${applicationUrl}/keys/${key}/${value}`, { method: 'PUT' }),
    read: async ({ applicationUrl }, key) => {
      const response = await fetch(`${applicationUrl}/keys/${key}`);
      return ((await response.json()) as { value?: unknown }).value;
    },
  },
];

const embedded = `
import { embed } from 'quorate/embed';
import { serve } from 'quorate/server';

const app = await embed({ server: serve(), logger: console });
process.once('SIGTERM', () => app.close().then(() => process.exit()));
`;

/**
 * Builds both applications on the built package, and returns their project. It needs no registry.
 */
export function buildApplications(dir: string): string {
  const project = join(dir, 'project');
  cpSync(join(root, 'examples/key-value-nest'), project, { recursive: true });
  mkdirSync(join(project, 'node_modules'), { recursive: true });
  symlinkSync(root, join(project, 'node_modules/quorate'));
  symlinkSync(join(root, 'node_modules'), join(dir, 'node_modules'));
  writeFileSync(join(project, 'embed.mjs'), embedded);
  execFileSync(join(root, 'node_modules/.bin/tsc'), ['--noCheck'], { cwd: project });
  return project;
}
