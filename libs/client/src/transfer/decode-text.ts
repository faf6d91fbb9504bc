import { BadLine } from './bad-line.js';

/**
 * Decodes JSON in UTF-8 or, as PowerShell writes it, in UTF-16.
 * @throws BadLine instead of replacing bytes, which would change a key or value
 */
export function decodeText(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    const [valid = ''] = new TextDecoder(encoding).decode(bytes).split('\uFFFD', 1);
    const problem = `it is not text in ${encoding}. Save the file as UTF-8, not compressed`;
    throw new BadLine(valid.split('\n').length, problem);
  }
}

/** JSON begins with an ASCII character, so a zero byte shows UTF-16 also without a byte order mark. */
function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || second === 0) return 'UTF-16LE';
  if ((first === 0xfe && second === 0xff) || first === 0) return 'UTF-16BE';
  return 'UTF-8';
}
