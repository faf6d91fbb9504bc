import { spawn } from 'node:child_process';
import { running, until } from './wait.mjs';

process.on('exit', () => {
  for (const program of running) program.signal('SIGKILL');
});

export class Program {
  stdout = '';
  stderr = '';
  output = '';
  #name;
  #isGroup;

  constructor(command, args, { name, keptCharacters = Infinity, ...options } = {}) {
    this.#name = name ?? [command, ...args].join(' ').slice(0, 200);
    this.#isGroup = options.detached;
    const child = spawn(command, args, options);
    this.child = child;
    this.pid = child.pid;
    running.add(this);
    child.on('error', (error) => (this.output += `${error.message}\n`));
    const streams = ['stdout', 'stderr'].filter((stream) => child[stream] !== null);
    for (const stream of streams) {
      child[stream].setEncoding('utf8').on('data', (text) => {
        this[stream] = (this[stream] + text).slice(-keptCharacters);
        this.output = (this.output + text).slice(-keptCharacters);
      });
    }
    // A process that cannot be started emits only 'close', and one whose IPC channel we have closed only 'exit'.
    const ends = [
      new Promise((resolve) => child.once('exit', resolve).once('close', resolve)),
      ...streams.map((stream) => new Promise((resolve) => child[stream].once('close', resolve))),
    ];
    this.exit = Promise.all(ends).then(() => {
      running.delete(this);
      return { code: child.exitCode, signal: child.signalCode };
    });
  }

  static node(args, options) {
    return new Program(process.execPath, args, options);
  }

  get isRunning() {
    return this.child.exitCode === null && this.child.signalCode === null;
  }

  until(what, condition, options) {
    const giveUp = () => !running.has(this) && this.failure(`ended before this: ${what}`);
    return until(what, condition, { ...options, giveUp });
  }

  async printed(text) {
    await this.until(`it prints '${text}'`, () => this.output.includes(text));
  }

  failure(what) {
    return new Error(`${this.#name} ${what}\n${this.output.slice(-4000)}`);
  }

  signal(signal) {
    if (!this.isRunning) return;
    if (this.#isGroup && this.pid) process.kill(-this.pid, signal);
    else if (this.pid) this.child.kill(signal);
  }

  end(signal) {
    this.signal(signal);
    return this.exit;
  }

  stop() {
    const timer = setTimeout(() => this.signal('SIGKILL'), 60_000);
    return this.end('SIGTERM').finally(() => clearTimeout(timer));
  }

  async [Symbol.asyncDispose]() {
    await this.stop();
  }
}
