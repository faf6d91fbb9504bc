import type { Client } from '@quorate/client';
import { BadLine, lineAt } from './bad-line.js';
import { checkEntries } from './check-entries.js';
import { groupsOf } from './groups.js';
import { entriesIn, itemsIn } from './items.js';
import { refuseEnvFile, refuseSnapshot } from './other-files.js';

/** The input is held as one string, and a string in V8 must be shorter than 512 MiB. */
export const maxImportBytes = 500 * 2 ** 20;

export interface CheckedImport {
  readonly text: string;
  /** The number of records in the input. A repeated key counts each time. */
  readonly total: number;
  /** Messages for the user, which say that the input may be incomplete. */
  readonly warnings: readonly string[];
}

/** Reads a whole input, so that a bad line is found before anything is written. @throws BadLine */
export function checkImport(bytes: Uint8Array): CheckedImport {
  refuseSnapshot(bytes);
  const text = decodeText(bytes);
  refuseEnvFile(text);
  return { text, ...checkEntries(entriesIn(text)) };
}

/** Writes the keys in groups. After each group, yields the number written so far and the errors. Leave the loop to stop. */
export async function* writeImport(
  client: Client,
  { text }: CheckedImport,
): AsyncGenerator<{ readonly imported: number; readonly errors: readonly unknown[] }, void> {
  let imported = 0;
  for (const group of groupsOf(itemsIn(text))) {
    // The writes of a group are concurrent, so only the last value of a repeated key is sent.
    const latest = new Map(group.map((item) => [item.key, item]));
    const errors = new Map<string, unknown>();
    await Promise.all(
      Array.from(latest.values(), ({ key, value, ttlMs }) =>
        client.set(key, value, { ttlMs }).catch((error: unknown) => errors.set(key, error)),
      ),
    );
    imported += group.filter(({ key }) => !errors.has(key)).length;
    yield { imported, errors: [...errors.values()] };
  }
}

/**
 * Decodes JSON in UTF-8 or, as PowerShell writes it, in UTF-16.
 * @throws BadLine instead of replacing bytes, which would change a key or value
 */
export function decodeText(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    const text = new TextDecoder(encoding).decode(bytes);
    const problem = `it is not text in ${encoding}. Save the file as UTF-8, not compressed`;
    throw new BadLine(lineAt(text, text.indexOf('\uFFFD')), problem);
  }
}

/** JSON begins with an ASCII character, so a zero byte shows UTF-16 also without a byte order mark. */
function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || second === 0) return 'UTF-16LE';
  if ((first === 0xfe && second === 0xff) || first === 0) return 'UTF-16BE';
  return 'UTF-8';
}
