/**
 * Values as a flat list of JSON tokens: first the value itself, then the content of each object, in the order in which
 * the objects first occur. A content is the number of its items, and their tokens. So the list can be cut anywhere, and
 * an object that occurs twice stays one object.
 *
 * `{ a: [1n] }` is `["Object"], 2, "a", ["Array"], 1, ["bigint", "1"]`. The token `["at", n]` refers to an object
 * outside of the value, which both sides know by this number.
 */
import {
  byteLengthOf,
  isKindName,
  type Kind,
  kindOf,
  kinds,
  UnstorableError,
} from '@quorate/raft/typed-support';

export type Literal = string | number | boolean | null;
export type Token = Literal | readonly [tag: string, detail?: string | number];

/** The number of an object that the decoder has already. undefined for an object that has to be encoded. */
export type NumberOf = (object: object) => number | undefined;

/** @param name of the value in an error @throws UnstorableError */
export function encode(value: unknown, name: string, numberOf?: NumberOf): Token[] {
  return new Encoder(value, name, numberOf).take(Infinity);
}

/** @throws Error if the tokens are not those of a value */
export function decode(tokens: readonly Token[], known?: readonly object[]): unknown {
  const decoder = new Decoder(known);
  decoder.write(tokens);
  return decoder.finish();
}

/** Whether JSON keeps the value. */
export function isLiteral(value: unknown): value is Literal {
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0);
  return typeof value === 'string' || typeof value === 'boolean' || value === null;
}

/** Encodes a value in parts. */
export class Encoder {
  private readonly ids = new Map<unknown, number>();
  private readonly objects: object[] = [];
  /** The number of objects whose items were read. */
  private read = 0;
  private items: unknown[];
  private position = 0;
  private preserved: Map<object, unknown[]> | undefined;

  constructor(
    private readonly value: unknown,
    private readonly name: string,
    private readonly numberOf?: NumberOf,
  ) {
    this.items = [value];
  }

  /** The next tokens, of about this size. None at the end. */
  take(bytes: number): Token[] {
    const tokens: Token[] = [];
    for (let left = bytes; left > 0;) {
      const token = this.next();
      if (token === undefined) break;
      tokens.push(token);
      left -= 8 + (typeof token === 'string' ? token.length : 0);
    }
    return tokens;
  }

  /** Call this before an object changes. Later tokens then still show its present content. */
  preserve(object: object): void {
    this.preserved ??= new Map();
    if ((this.ids.get(object) ?? Infinity) < this.read || this.preserved.has(object)) return;
    this.preserved.set(object, storedKind(object).itemsOf(object));
  }

  private next(): Token | undefined {
    if (this.position < this.items.length) return this.tokenOf(this.items[this.position++]);
    const object = this.objects[this.read];
    if (object === undefined) return undefined;
    this.read++;
    this.items = this.preserved?.get(object) ?? storedKind(object).itemsOf(object);
    this.position = 0;
    return this.items.length;
  }

  private tokenOf(part: unknown): Token {
    if (isLiteral(part)) return part;
    if (part === undefined) return ['undefined'];
    if (typeof part === 'number') return ['number', part === 0 ? '-0' : String(part)];
    if (typeof part === 'bigint') return ['bigint', String(part)];
    const id = this.ids.get(part);
    if (id !== undefined) return ['same', id];
    const known = this.numberOf?.(part);
    if (known !== undefined) return ['at', known];
    const kind = kindOf(part);
    if (kind === null) throw new UnstorableError(part, this.value, this.name);
    this.ids.set(part, this.objects.length);
    this.objects.push(part);
    const bytes = byteLengthOf(part);
    return bytes === 0 ? [kind] : [kind, bytes];
  }
}

/** Decodes a value from its parts. */
export class Decoder {
  private readonly result: unknown[] = [];
  private readonly objects: object[] = [];
  /** The number of objects whose content has begun. */
  private begun = 0;
  private kind = kinds.Array;
  private target: object = this.result;
  private count = 1;
  private position = 0;
  private previous: unknown;

  /** @param stored is called for each item that an object of the value gets */
  constructor(
    private readonly known: readonly object[] = [],
    private readonly stored?: (object: object, item: unknown) => void,
  ) {}

  write(tokens: readonly Token[]): void {
    for (const token of tokens) {
      if (this.position < this.count) this.put(this.valueOf(token));
      else this.begin(token);
    }
  }

  finish(): unknown {
    if (this.position !== this.count || this.begun < this.objects.length) throw malformed();
    return this.result[0];
  }

  private begin(count: Token): void {
    const next = this.objects[this.begun++];
    if (next === undefined || typeof count !== 'number') throw malformed();
    [this.kind, this.target] = [storedKind(next), next];
    this.count = count;
    this.position = 0;
  }

  private put(item: unknown): void {
    this.kind.put(this.target, item, this.position++, this.previous);
    this.previous = item;
    if (this.target !== this.result) this.stored?.(this.target, item);
  }

  private valueOf(token: Token): unknown {
    if (typeof token !== 'object' || token === null) return token;
    const [tag, detail = 0] = token;
    if (isKindName(tag)) {
      const object = kinds[tag].create(Number(detail));
      this.objects.push(object);
      return object;
    }
    if (tag === 'undefined') return undefined;
    if (tag === 'number') return Number(detail);
    if (tag === 'bigint') return BigInt(detail);
    const earlier = tag === 'at' ? this.known[Number(detail)] : this.objects[Number(detail)];
    if ((tag !== 'same' && tag !== 'at') || earlier === undefined) throw malformed();
    return earlier;
  }
}

function storedKind(object: object): Kind {
  return kinds[kindOf(object) ?? 'Object'];
}

function malformed(): Error {
  return new Error('a stored value is incomplete, or has an unknown format');
}
