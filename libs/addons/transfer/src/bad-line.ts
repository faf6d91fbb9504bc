/** The input cannot be imported because of this line. The first line has the number 1. */
export class BadLine extends Error {
  override readonly name = 'BadLine';

  constructor(line: number, problem: string) {
    super(`line ${line}: ${problem}`);
  }
}
