// What this example uses of `node:sqlite`. With @types/node 22 or later, delete this file.
declare module 'node:sqlite' {
  export class DatabaseSync {
    constructor(path: string);
    exec(sql: string): void;
    prepare(sql: string): { all(...values: string[]): unknown[] };
    close(): void;
  }
}
