import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import {
  type Configuration,
  decodeConfiguration,
  encodeConfiguration,
  everyMember,
  findMember,
  firstClusterOf,
  isVoter,
  type Member,
  noConfiguration,
  voters,
  withFeatures,
} from './configuration.js';

const member: fc.Arbitrary<Member> = fc.record({
  id: fc.string({ minLength: 1, maxLength: 8 }),
  address: fc.string({ maxLength: 20 }),
  incarnation: fc.string({ maxLength: 8 }),
  role: fc.constantFrom('voter', 'learner'),
  promote: fc.boolean(),
  attributes: fc.dictionary(fc.string({ maxLength: 8 }), fc.string({ maxLength: 8 }), {
    maxKeys: 3,
    noNullPrototype: true,
  }),
});
const members = fc.uniqueArray(member, { selector: ({ id }) => id, maxLength: 5 });

const configuration: fc.Arbitrary<Configuration> = fc.record({
  members,
  outgoing: fc.option(members),
});

const bytesOf = (text: string) => new TextEncoder().encode(text);

describe('encoding a configuration', () => {
  test.prop([configuration])('decoding returns the configuration that was encoded', (all) => {
    expect(decodeConfiguration(encodeConfiguration(all))).toEqual(all);
  });

  test('a configuration without the field `outgoing`, from an older log, is not joint', () => {
    expect(decodeConfiguration(bytesOf('{"members":[]}')).outgoing).toBeNull();
  });

  test('a configuration that is not joint has no field `outgoing`, so that older versions can read it', () => {
    const data = encodeConfiguration({ members: [], outgoing: null });
    expect(Buffer.from(data).toString()).toBe('{"members":[]}');
  });

  test('the encoded configuration does not contain its index, because the log entry has it', () => {
    const placed = { ...noConfiguration, index: 7 };
    expect(decodeConfiguration(encodeConfiguration(placed))).not.toHaveProperty('index');
  });

  test('fields that a later version has added are kept', () => {
    const later = { ...JSON.parse(json({ weight: 3 })), rack: 'a' } as object;
    const read = decodeConfiguration(bytesOf(JSON.stringify(later)));
    expect(decodeConfiguration(encodeConfiguration(read))).toEqual({ ...later, outgoing: null });
  });

  test.prop([fc.uint8Array({ maxLength: 200 })])(
    'decoding random bytes returns a configuration or throws a SyntaxError',
    (bytes) => {
      expectConfigurationOrSyntaxError(bytes);
    },
  );

  test.prop([fc.json({ maxDepth: 4 })])(
    'decoding random JSON returns a configuration or throws a SyntaxError',
    (text) => {
      expectConfigurationOrSyntaxError(bytesOf(text));
    },
  );

  test.prop([configuration, fc.nat(), fc.integer({ min: 0, max: 255 })])(
    'decoding a configuration with a damaged byte returns a configuration or throws a SyntaxError',
    (all, where, byte) => {
      const bytes = encodeConfiguration(all);
      bytes[where % bytes.length] = byte;
      expectConfigurationOrSyntaxError(bytes);
    },
  );

  test.each([
    ['null', 'null'],
    ['an object without members', '{}'],
    ['members that are not a list', '{"members":{"length":1}}'],
    ['a member that is null', '{"members":[null]}'],
    ['a member without fields', '{"members":[{}]}'],
    ['a role that does not exist', json({ role: 'king' })],
    ['an id that is a number', json({ id: 1 })],
    ['outgoing members that are not a list', '{"members":[],"outgoing":{}}'],
    ['outgoing members without fields', '{"members":[],"outgoing":[{}]}'],
    ['attributes that are null', json({ attributes: null })],
    ['an attribute that is a number', json({ attributes: { http: 80 } })],
    ['one valid and one invalid attribute', json({ attributes: { zone: 'a', http: 80 } })],
    ['an address that is a number', json({ address: 1 })],
    ['an incarnation that is a number', json({ incarnation: 1 })],
    ['a `promote` that is a number', json({ promote: 1 })],
    ['two members with one id', json({}).replace(/\[(.*)]/, '[$1,$1]')],
    ['features that are not a list', '{"members":[],"features":"a"}'],
    ['a feature that is a number', '{"members":[],"features":["a",1]}'],
  ])('decoding %s throws a SyntaxError', (_, text) => {
    expect(() => decodeConfiguration(bytesOf(text))).toThrow(
      new SyntaxError('not a configuration'),
    );
  });
});

describe('reading a configuration', () => {
  test.prop([configuration])(
    '`findMember` prefers the new configuration to the outgoing one',
    (all) => {
      for (const one of all.members) expect(findMember(all, one.id)).toBe(one);
      for (const one of all.outgoing ?? []) {
        const staying = all.members.find(({ id }) => id === one.id);
        expect(findMember(all, one.id)).toBe(staying ?? one);
      }
    },
  );

  test.prop([configuration])(
    '`everyMember` returns each member of both configurations once',
    (all) => {
      const ids = [...all.members, ...(all.outgoing ?? [])].map(({ id }) => id);
      expect(everyMember(all).map(({ id }) => id)).toEqual([...new Set(ids)]);
      for (const one of everyMember(all)) expect(findMember(all, one.id)).toBe(one);
    },
  );

  test.prop([configuration])('`isVoter` is true for a voter of either configuration', (all) => {
    const voting = [...voters(all), ...voters({ members: all.outgoing ?? [] })];
    for (const { id } of everyMember(all)) {
      expect(isVoter(all, id)).toBe(voting.some((one) => one.id === id));
    }
  });

  test('`isVoter` is false for a server that is not a member', () => {
    expect(isVoter(noConfiguration, 'S1')).toBe(false);
  });
});

function json(fields: object): string {
  const good = {
    id: 'S1',
    address: '',
    incarnation: '',
    role: 'voter',
    promote: false,
    attributes: {},
  };
  return JSON.stringify({ members: [{ ...good, ...fields }] });
}

function expectConfigurationOrSyntaxError(bytes: Uint8Array): void {
  try {
    const { members: read } = decodeConfiguration(bytes);
    for (const one of read) expect(['voter', 'learner']).toContain(one.role);
  } catch (error) {
    expect(error).toBeInstanceOf(SyntaxError);
  }
}

describe('the features of a configuration', () => {
  const upgraded = { members: [], outgoing: null, features: ['a'] };

  test('each feature is added once, and known features change nothing', () => {
    expect(withFeatures(noConfiguration, ['a']).features).toEqual(['a']);
    expect(withFeatures(upgraded, ['b', 'a']).features).toEqual(['a', 'b']);
    expect(withFeatures(upgraded, ['a'])).toBe(upgraded);
  });

  test('a configuration with features is nested, so that versions without features reject it', () => {
    const data = encodeConfiguration(upgraded);
    expect(Buffer.from(data).toString()).toBe('{"upgraded":{"members":[],"features":["a"]}}');
    expect(decodeConfiguration(data)).toEqual(upgraded);
  });
});

describe('the cluster in which the data began', () => {
  const restored = { backup: 'backup', address: '' };
  const recovery = { at: '', reason: '', from: 'lost' };

  test.each([
    ['this cluster by default', {}, 'this'],
    ['the recorded cluster', { firstClusterId: 'first', recovery }, 'first'],
    ['the recovered cluster if none is recorded', { recovery }, 'lost'],
    ['unknown after a restore that records none', { restored }, null],
    ['never a restored cluster itself', { firstClusterId: 'this', restored }, null],
  ])('is %s', (_, fields, expected) => {
    expect(firstClusterOf({ ...noConfiguration, ...fields }, 'this')).toBe(expected);
  });
});

test('decoding rejects invalid UTF-8 instead of replacing it, and keeps the cause', () => {
  const data = Buffer.from(json({ id: '\xff' }), 'latin1');
  expect(() => decodeConfiguration(data)).toThrow(
    expect.objectContaining({
      message: 'not JSON in UTF-8',
      cause: expect.any(TypeError) as unknown,
    }),
  );
});
