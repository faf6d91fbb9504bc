import { once } from 'node:events';
import { symlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Program, root, temporaryFolder } from '@quorate/test-kit';
import { build } from 'rolldown';
import { afterAll, expect } from 'vitest';
import type { Job } from './main.js';
import type { PlantedBug } from './planted.js';
import type { Report } from './run.js';

/** One process of the simulation, which stays warm between runs. Create it at the top of a test file. */
export class Simulator {
  readonly #folder = temporaryFolder(afterAll);
  readonly #ownClient = createRequire(import.meta.url).resolve('@quorate/client');
  readonly #ended = new AbortController();
  #program: Promise<Program> | undefined;
  #plantedClients = 0;

  constructor() {
    afterAll(() => this.#program?.then((program) => program.stop()));
  }

  /** Call it for one seed at a time. @param client the path of a client's entry */
  async run(seed: number, client = this.#ownClient, trace = false): Promise<Report> {
    const program = await (this.#program ??= this.#start());
    const job: Job = { seed, client: pathToFileURL(client).href, trace };
    program.child.send(job);
    const [report] = (await once(program.child, 'message', { signal: this.#ended.signal })) as [
      Report,
    ];
    return report;
  }

  async clientWith({ edit: [right, wrong] }: PlantedBug): Promise<string> {
    const file = join(this.#folder, `planted-${++this.#plantedClients}.mjs`);
    let edits = 0;
    const transform = (code: string) => code.replaceAll(right, () => (edits++, wrong));
    const plugins = [{ name: 'plant', transform }];
    await build({ input: this.#ownClient, platform: 'node', plugins, output: { file } });
    expect(edits, `places in the client with the text "${right}"`).toBe(1);
    return file;
  }

  /** Node.js cannot load the gateway's source, which has decorators. */
  async #start(): Promise<Program> {
    const dir = this.#folder;
    symlinkSync(join(root, 'node_modules'), join(dir, 'node_modules'));
    await build({
      input: join(import.meta.dirname, 'main.ts'),
      platform: 'node',
      tsconfig: join(import.meta.dirname, '../../tsconfig.json'),
      external: /^[^./\0](?!oxc-project)/,
      output: { dir, entryFileNames: '[name].mjs', chunkFileNames: '[name].mjs' },
    });
    const program = Program.node([join(dir, 'main.mjs')], {
      stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
    });
    void program.exit.then(() => this.#ended.abort(program.failure('has ended')));
    return program;
  }
}

export function seedsIn(first: number, last = first): number[] {
  return Array.from({ length: last - first + 1 }, (_, offset) => first + offset);
}
