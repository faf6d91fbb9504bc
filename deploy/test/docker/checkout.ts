import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { appendFileSync, cpSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '@quorate/test-kit';
import { Commands, pathOf, textOf } from '../shipped.js';

const docs = new Commands('../docs/operations/deploy.md');

/** A copy of the repository whose images, containers, volumes and ports cannot collide with a developer's. */
export class Checkout {
  /** The name of its image, its Compose project, and the container and volume of `docker run`. */
  readonly name = `quorate-test-${randomBytes(4).toString('hex')}`;
  readonly deploy: string;

  private constructor(
    readonly root: string,
    private readonly firstPort: number,
  ) {
    this.deploy = join(root, 'deploy');
  }

  static async copyTo(root: string): Promise<Checkout> {
    const checkout = new Checkout(root, await freePorts(4));
    // Without these tests, so that editing one keeps the build cache.
    const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard', ':!deploy/test'];
    const files = execFileSync('git', args, { cwd: pathOf('..'), encoding: 'utf8' }).split('\0');
    for (const file of files.filter((each) => each !== '' && existsSync(pathOf(`../${each}`)))) {
      cpSync(pathOf(`../${file}`), join(root, file));
    }
    const compose = textOf('compose.yaml').replace(/^name: .*$/m, '');
    writeFileSync(
      join(checkout.deploy, 'compose.yaml'),
      `name: ${checkout.name}\n${checkout.own(compose)}`,
    );
    // Otherwise each change to that file would repeat the whole build.
    appendFileSync(join(checkout.deploy, 'Dockerfile.dockerignore'), 'deploy/compose.yaml\n');
    return checkout;
  }

  /** Replaces the documented names and host ports by those of this copy. */
  own(text: string): string {
    return text
      .replaceAll(/quorate-(demo|node)/g, this.name)
      .replaceAll(/(?<=(?:localhost|127\.0\.0\.1):)80(0[012]|80)/g, (port) =>
        String(this.firstPort + ['8000', '8001', '8002', '8080'].indexOf(port)),
      );
  }

  /** The manual's only shell block that contains the text. */
  documented(text: string): string {
    const block = this.own(docs.with(text));
    // A name that the manual has changed must not reach a developer's own container or volume.
    for (const [word, name] of block.matchAll(
      /(?:--name|--tag|--volume|volume rm|docker exec) ([\w-]+)/g,
    )) {
      if (name !== this.name) throw new Error(`The test has no replacement for '${word}'.`);
    }
    return block;
  }
}
