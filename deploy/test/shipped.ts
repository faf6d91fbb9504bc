import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { samplesOf } from '@quorate/test-kit';

/** @param name relative to the folder `deploy` */
export const pathOf = (name: string) => fileURLToPath(new URL(`../${name}`, import.meta.url));
export const textOf = (name: string) => readFileSync(pathOf(name), 'utf8');

/** The YAML blocks of a Markdown page. */
export const yamlIn = (page: string): string[] => textOf(page).match(/(?<=```yaml\n)[^`]+/g) ?? [];

interface Panel {
  readonly type: string;
  readonly title: string;
  readonly targets: readonly {
    expr: string;
    legendFormat: string;
    instant?: boolean;
    interval?: string;
  }[];
  readonly options?: { colorMode: string; textMode: string };
  readonly fieldConfig: { defaults: { thresholds?: { steps: readonly { color: string }[] } } };
}

export const grafana = JSON.parse(textOf('grafana.json')) as {
  readonly panels: readonly Panel[];
  readonly templating: { list: readonly { name: string }[] };
};

/** The shell blocks of Markdown pages. */
export class Commands {
  readonly #blocks: readonly string[];
  readonly unused: Set<string>;

  constructor(...pages: string[]) {
    this.#blocks = pages.flatMap((page) => samplesOf(`deploy/${page}`, 'shell'));
    this.unused = new Set(this.#blocks);
  }

  /** The only block that contains the text. */
  with(text: string | RegExp): string {
    const [block, ...others] = new Set(this.#blocks.filter((each) => each.split(text).length > 1));
    if (block === undefined || others.length > 0) {
      throw new Error(`Exactly one block must contain ${String(text)}`);
    }
    this.unused.delete(block);
    return block;
  }
}
