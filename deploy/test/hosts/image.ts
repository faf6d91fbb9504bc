import { cpSync } from 'node:fs';
import { basename, relative } from 'node:path';
import { pathOf, textOf } from '../shipped.js';
import type { Host } from './host.js';

const lastStage = textOf('Dockerfile')
  .replaceAll('\\\n', '')
  .split(/^FROM /m)
  .at(-1)!;
const all = (name: string) => lastStage.match(new RegExp(`(?<=^${name} ).*`, 'gm')) ?? [];
const wordsOf = (name: string) => JSON.parse(/\[.*/.exec(all(name).join())![0]) as string[];

/** What the Dockerfile sets for a container. */
export const image = {
  user: all('USER').join(),
  env: Object.fromEntries(new URLSearchParams(all('ENV').join(' ').replaceAll(' ', '&'))),
  entrypoint: wordsOf('ENTRYPOINT'),
};

/** Runs the steps of the last stage on a host. The packed checkout takes the place of the first stage. */
export async function installImage(host: Host): Promise<void> {
  for (const line of all('COPY --from=build')) {
    const sources = line.split(' ');
    const target = sources.pop()!;
    for (const source of sources) {
      const to = host.path(target.endsWith('/') ? target + basename(source) : target);
      cpSync(pathOf(`../${relative('/quorate', source)}`), to, { recursive: true });
    }
  }
  for (const script of all('RUN')) await host.run(script);
}
