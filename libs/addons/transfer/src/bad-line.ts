export const formatsAdvice =
  'An import takes the JSON that Quorate, etcd or Consul exports. See `quorate import --help`';
export const noRecord = `it is not a record such as {"key":"a","value":"1"}. ${formatsAdvice}`;

/** The input cannot be imported because of this line. The first line has the number 1. */
export class BadLine extends Error {
  override readonly name = 'BadLine';

  constructor(line: number, problem: string) {
    super(`line ${line}: ${problem}`);
  }
}

/** The number of the line that contains this offset. A CRLF that was converted twice is still one line end. */
export function lineAt(text: string, offset: number): number {
  const lineEnd = /\r{0,2}\n|\r/g;
  let line = 1;
  while (lineEnd.test(text) && lineEnd.lastIndex <= offset) line++;
  return line;
}
