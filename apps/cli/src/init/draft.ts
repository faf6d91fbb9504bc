import {
  chmodSync,
  chownSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmdirSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isWindows } from '@quorate/contract';
import { readTextFile, removeFile, retryWhileOpen } from '@quorate/system';
import { CommandError, exitCodes, messageOf } from '../errors.js';
import { syncDirectory } from '../sync-directory.js';

/** Changes of a folder. They are collected first, so that a refusal changes nothing. */
export class Draft {
  /** null: the file is removed. */
  readonly #texts = new Map<string, string | null>();
  /** Each step returns the path that it has changed. */
  readonly #steps: (() => string)[] = [];

  constructor(readonly dir: string) {}

  pathOf(name: string): string {
    return join(this.dir, name);
  }

  /** The text of a file with the changes so far; null if there is no such file. */
  find(name: string): string | null {
    const text = this.#texts.get(name);
    if (text !== undefined) return text;
    return existsSync(this.pathOf(name)) ? readTextFile(this.pathOf(name)) : null;
  }

  read(name: string): string {
    const text = this.find(name);
    if (text !== null) return text;
    throw new Error(
      `${this.pathOf(name)} is missing. Nothing was changed. --dir names the folder that --members has written.`,
    );
  }

  isChanged(name: string): boolean {
    return this.#texts.has(name);
  }

  write(name: string, text: string): void {
    if (this.find(name) === text) return;
    this.#texts.set(name, text);
    this.#steps.push(() => replace(this.pathOf(name), text));
  }

  /** Makes `name` a symbolic link. On a system that has none, it becomes a copy. */
  link(name: string, target: string): void {
    const [path, text] = [this.pathOf(name), this.read(target)];
    // On Windows, a link needs a privilege that most users lack.
    if (isWindows()) {
      this.write(name, text);
      return;
    }
    if (this.find(name) !== text) this.#texts.set(name, text);
    this.#steps.push(() => {
      const partial = partialOf(path);
      try {
        symlinkSync(this.pathOf(target), partial);
      } catch {
        writeFileSync(partial, text, { mode: 0o600, flush: true });
      }
      renameSync(partial, path);
      return path;
    });
  }

  /** Also removes its folder, if that is empty then. */
  remove(name: string): void {
    const path = this.pathOf(name);
    this.#texts.set(name, null);
    this.#steps.push(() => {
      if (lstatSync(path, { throwIfNoEntry: false }) === undefined) return path;
      removeFile(path);
      if (readdirSync(dirname(path)).length === 0) retryWhileOpen(() => rmdirSync(dirname(path)));
      return path;
    });
  }

  /** Makes the changes durable in their order. Each file has its old or its new text at every moment. */
  async commit(): Promise<void> {
    try {
      for (const step of this.#steps) {
        const folder = dirname(step());
        // The step may also have created or removed the folder itself.
        await Promise.all([folder, dirname(folder)].map(syncDirectory));
      }
    } catch (cause) {
      const message = `${messageOf(cause)}. ${this.dir} may have only some of the new files. Fix the cause, and run the command again.`;
      throw new CommandError(exitCodes.unknownOutcome, message, { cause });
    }
  }
}

/** An existing file keeps the owner and the mode that the user has given it. */
function replace(path: string, text: string): string {
  const old = statSync(path, { throwIfNoEntry: false });
  const target = old === undefined ? path : realpathSync(path);
  const partial = partialOf(target);
  writeFileSync(partial, text, { mode: 0o600, flush: true });
  if (old !== undefined) {
    const { uid, gid } = statSync(partial);
    // Only root can give a file away.
    if (uid === 0 || gid !== old.gid) chownSync(partial, uid === 0 ? old.uid : uid, old.gid);
    chmodSync(partial, old.mode);
  }
  retryWhileOpen(() => renameSync(partial, target));
  return target;
}

/** Prepares a free name beside the file. */
function partialOf(path: string): string {
  const partial = join(dirname(path), `.${basename(path)}.partial`);
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  removeFile(partial);
  return partial;
}
