import { writeFileSync } from 'node:fs';
import { appendFile, rename } from 'node:fs/promises';
import { RefusedCommandError } from 'quorate/raft';
import { Database } from './database.mjs';

const schema = `
  CREATE TABLE accounts (
    name TEXT PRIMARY KEY, balance INTEGER CHECK (balance BETWEEN 0 AND 1e15)
  ) STRICT;
  CREATE TABLE transfers (
    id TEXT PRIMARY KEY, source TEXT REFERENCES accounts, target TEXT REFERENCES accounts,
    amount INTEGER CHECK (amount > 0), memo TEXT
  ) STRICT;
  CREATE TRIGGER move_money AFTER INSERT ON transfers BEGIN
    UPDATE accounts SET balance = balance - NEW.amount WHERE name = NEW.source;
    UPDATE accounts SET balance = balance + NEW.amount WHERE name = NEW.target;
  END`;

/** Callers send only parameters: SQL such as `random()` would differ between the nodes. */
const statements = {
  open: 'INSERT INTO accounts VALUES (?, ?) RETURNING *',
  transfer: 'INSERT INTO transfers VALUES (?, ?, ?, ?, ?) RETURNING id',
};
/** @typedef {[statement: keyof typeof statements, ...values: string[]]} Change */

const SQLITE_CONSTRAINT = 19;

/** The state machine. It starts empty, and the node rebuilds it from its snapshot and log. */
export class Bank {
  /** The database file keeps its content during a snapshot, so commands need not wait. */
  hasStableSnapshots = true;
  #path;
  /** @type {Database | undefined} */
  #opened;

  constructor(/** @type {string} */ path) {
    this.#path = path;
  }

  /** Opens at its first use. By then the node has locked the volume against other processes. */
  get #database() {
    if (!this.#opened) writeFileSync(this.#path, '');
    return (this.#opened ??= new Database(this.#path, schema));
  }

  account(/** @type {string} */ name) {
    return this.#database.run('SELECT * FROM accounts WHERE name = ?', [name]);
  }

  /** @param {import('quorate/raft').Command} command */
  apply({ data }) {
    const [name, ...values] = /** @type {Change} */ (JSON.parse(new TextDecoder().decode(data)));
    try {
      return this.#database.run(statements[name], values);
    } catch (error) {
      // A constraint fails on every node. Other errors, such as a full disk, must stop this node.
      const { errcode = 0, message } = /** @type {Error & { errcode?: number }} */ (error);
      throw (errcode & 0xff) === SQLITE_CONSTRAINT ? new RefusedCommandError(message) : error;
    }
  }

  snapshot() {
    return this.#database.chunks();
  }

  /** @returns {import('quorate/raft').Restoration} */
  restore() {
    // The node may drop a restoration without notice, so the next one reuses its file.
    const incoming = `${this.#path}.incoming`;
    writeFileSync(incoming, '');
    return {
      write: (chunk) => appendFile(incoming, chunk),
      finish: async () => {
        this.#opened?.close();
        await rename(incoming, this.#path);
        this.#opened = new Database(this.#path);
      },
    };
  }
}
