import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { Program } from '@quorate/test-kit';
import { build } from 'rolldown';

const bundle = await build({
  input: fileURLToPath(new URL('contender-program.ts', import.meta.url)),
  platform: 'node',
  write: false,
});
const program = bundle.output[0].code;

/** Another process that tries to lock a volume. */
export class Contender {
  private readonly process: Program;
  private readonly lines: AsyncIterator<string>;

  /** @param container a command that runs its arguments in new namespaces, like a container */
  constructor(container: readonly string[] = []) {
    const [command, ...args] = [
      ...container,
      process.execPath,
      '--input-type=module',
      '-e',
      program,
    ];
    this.process = new Program(command, args, { stdio: ['pipe', 'pipe', 'inherit'] });
    this.lines = createInterface({ input: this.process.child.stdout! })[Symbol.asyncIterator]();
  }

  get pid(): number {
    return this.process.pid;
  }

  /** @returns `holds`, or the message of the error */
  async take(dir: string): Promise<string> {
    this.process.child.stdin!.write(`${dir}\n`);
    const line = await this.lines.next();
    return String(line.value);
  }

  pause(): void {
    this.process.signal('SIGSTOP');
  }

  async kill(): Promise<void> {
    await this.process.end('SIGKILL');
  }
}
