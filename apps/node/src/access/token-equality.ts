import { createECDH, ECDH, hash } from 'node:crypto';
import type { TokenAnswer } from '@quorate/contract';
import type { Token } from '@quorate/http';

// Two nodes learn whether their tokens are equal, and nothing else (Diffie-Hellman private equality test).
//
// A hash of the tokens cannot be shown to anybody: a reader knows its own token and the layout of the file, and could try
// guesses for a weak token without asking a node. Neither can it be keyed, because readers see the whole log, and nodes share
// no other secret.
//
// So each node turns its tokens into a point of a curve, P and Q, and sends only multiples by a random factor that it uses
// once. The question is aP. The answer is b(aP) and bQ. The tokens are equal if a(bQ) = b(aP). Without a or b, these are
// random points, and no guess can be checked against them, so the exchange needs neither TLS nor a token. A participant can test
// one guess of the whole file with each request. Sending a guessed token to any route achieves more.

const curve = 'prime256v1';

/** The x coordinate of a point, in hex. */
type Point = string;

/** The point for a set of tokens, whatever their order. It is as secret as they are. */
export function pointOf(tokens: readonly Token[]): Point {
  return pointNear(hash('sha256', tokens.map(lineOf).toSorted().join('\n')));
}

/** Members with different releases compare these lines, so they must stay as they are. */
function lineOf({ digest, role, name, limits }: Token): string {
  // The number of a line replaces a doubtful name, and depends on comments and order.
  const lastingName = name.replace(/^line \d+$/, '');
  const prefixes = limits && [limits.read, limits.write];
  return JSON.stringify([digest.toString('hex'), role, lastingName, prefixes]);
}

export function askAbout(own: Point): {
  question: Point;
  isEqual: (answer: TokenAnswer) => boolean;
} {
  const times = randomFactor();
  return { question: times(own), isEqual: ({ yours, mine }) => times(mine) === yours };
}

export function answerAbout(own: Point, question: Point): TokenAnswer {
  const times = randomFactor();
  return { yours: times(question), mine: times(own) };
}

function randomFactor(): (point: Point) => Point {
  const factor = createECDH(curve);
  factor.generateKeys();
  return (point) => factor.computeSecret(`02${pointNear(point)}`, 'hex', 'hex');
}

/** About half of all numbers are the x coordinate of a point. Hashes the others until one is. */
function pointNear(x: string): Point {
  try {
    ECDH.convertKey(`02${x}`, curve, 'hex');
    return x;
  } catch {
    return pointNear(hash('sha256', x));
  }
}
