import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import { MalformedMessageError } from '../codec/malformed.js';
import {
  decodeAnswer,
  decodeHello,
  encodeAnswer,
  encodeHello,
  type Hello,
  type HelloReply,
  judgeHello,
} from './handshake.js';
import type { LocalIdentity } from './hello-parts.js';
import type { ProtocolRange } from './protocol.js';

const local: LocalIdentity = { nodeId: 'n2', incarnation: 'b', clusterId: 'c1', attributes: {} };
const from: LocalIdentity = { nodeId: 'n1', incarnation: 'a', clusterId: 'c1', attributes: {} };
/** Version 4 does not exist yet. */
const both: ProtocolRange = { oldest: 3, newest: 4 };
const hello: Hello = {
  protocols: both,
  lane: 'control',
  from,
  to: { nodeId: 'n2', incarnation: 'b' },
};

const id = fc.stringMatching(/^[A-Za-z0-9._-]{1,63}$/);
const address = fc.oneof(
  fc
    .tuple(fc.domain(), fc.integer({ min: 1, max: 65_535 }))
    .map(([host, port]) => `${host}:${port}`),
  fc.constant('[::1]:9000'),
);
const identity: fc.Arbitrary<LocalIdentity> = fc.record(
  {
    nodeId: id,
    incarnation: id,
    clusterId: fc.option(id),
    attributes: fc.dictionary(fc.string(), fc.string(), { noNullPrototype: true }),
    address,
    run: id,
    founding: fc.record({
      initialMembers: fc.array(fc.record({ id, address }), { maxLength: 3 }),
      contactedBy: fc.option(id),
    }),
  },
  { requiredKeys: ['nodeId', 'incarnation', 'clusterId', 'attributes'] },
);
const anyHello: fc.Arbitrary<Hello> = fc.record({
  protocols: fc.record({ oldest: fc.nat(), newest: fc.nat() }),
  lane: fc.constantFrom('control', 'bulk'),
  from: identity,
  to: fc.option(fc.record({ nodeId: id, incarnation: id })),
});
const anyAnswer: fc.Arbitrary<HelloReply> = fc.oneof(
  fc.record({ welcome: identity, protocol: fc.nat() }),
  fc.record({ refusal: fc.record({ code: fc.string(), message: fc.string() }) }),
);

describe('a hello', () => {
  test('from a member of the same cluster is accepted', () => {
    expect(judgeHello(local, both, hello)).toEqual({ type: 'accepted', protocol: 4, dialer: from });
  });

  test('from a member of any cluster is accepted by a blank node', () => {
    expect(judgeHello({ ...local, clusterId: null }, both, hello)).toEqual({
      type: 'accepted',
      protocol: 4,
      dialer: from,
    });
  });

  test('without a target is a probe, for members of any cluster and of none', () => {
    const probe = { ...hello, to: null };
    for (const clusterId of ['c1', 'c2', null]) {
      const verdict = judgeHello(local, both, { ...probe, from: { ...from, clusterId } });
      expect(verdict).toEqual({ type: 'probe', protocol: 4 });
    }
  });

  const later = { oldest: 5, newest: 5 };
  const refused: [string, Hello, string[]][] = [
    ['protocol-mismatch', { ...hello, protocols: later }, ['protocol 3 to 4', 'n1 uses 5']],
    [
      'protocol-mismatch',
      { ...hello, protocols: later, to: null },
      ['protocol 3 to 4', 'n1 uses 5'],
    ],
    ['cluster-mismatch', { ...hello, from: { ...from, clusterId: 'c2' } }, ['c1', 'c2']],
    ['node-mismatch', { ...hello, to: { nodeId: 'n3', incarnation: 'b' } }, ['n2', 'n3']],
    ['incarnation-mismatch', { ...hello, to: { nodeId: 'n2', incarnation: 'x' } }, ['(b)', '(x)']],
    ['dialer-blank', { ...hello, from: { ...from, clusterId: null } }, ['n1']],
  ];
  for (const [code, refusedHello, named] of refused) {
    test(`is refused as ${code}, with ${named.join(' and ')} in the message`, () => {
      const verdict = judgeHello(local, both, refusedHello);
      expect(verdict).toMatchObject({ type: 'refused', refusal: { code } });
      for (const name of named) {
        expect(verdict.type === 'refused' && verdict.refusal.message).toContain(name);
      }
    });
  }

  const spoken: [string, ProtocolRange, ProtocolRange, number][] = [
    ['both speak 3 and 4', both, both, 4],
    ['the dialer also speaks 5', { oldest: 3, newest: 5 }, both, 4],
    ['the dialer only speaks 3', { oldest: 3, newest: 3 }, both, 3],
    ['the listener only speaks 3', both, { oldest: 3, newest: 3 }, 3],
  ];
  for (const [what, protocols, ours, protocol] of spoken) {
    test(`leads to the newest protocol version that both nodes speak: ${what}`, () => {
      expect(judgeHello(local, ours, { ...hello, protocols })).toMatchObject({ protocol });
    });
  }

  test.each(['protocol', 'newest', 'lane', 'from', 'to'])('without %s is malformed', (field) => {
    const sent = JSON.parse(encodeHello(hello).toString()) as object;
    const bytes = Buffer.from(JSON.stringify({ ...sent, [field]: undefined }));
    expect(() => decodeHello(bytes)).toThrow(MalformedMessageError);
  });

  test('with an address that no peer can dial is malformed', () => {
    const sent = encodeHello({ ...hello, from: { ...from, address: 'n1' } });
    expect(() => decodeHello(sent)).toThrow('from.address is not host:port');
  });

  test('for a lane that does not exist is malformed', () => {
    const unknown = JSON.stringify({ protocol: 3, newest: 3, lane: 'side', from, to: null });
    expect(() => decodeHello(Buffer.from(unknown))).toThrow('lane is neither control nor bulk');
  });

  test.prop([anyHello])('is decoded to the same hello', (sent) => {
    expect(decodeHello(encodeHello(sent))).toEqual(sent);
  });

  test.prop([anyAnswer])('has an answer that is decoded to the same answer', (sent) => {
    expect(decodeAnswer(encodeAnswer(sent))).toEqual(sent);
  });

  test('is read even when a later version has added fields', () => {
    const sent = JSON.parse(encodeHello(hello).toString()) as Record<string, unknown>;
    const later = { ...sent, compression: 'none', from: { ...from, zone: 'b' } };
    expect(decodeHello(Buffer.from(JSON.stringify(later)))).toEqual(hello);
  });

  test.prop([fc.oneof(fc.json(), fc.string())])(
    'or answer with other content throws a MalformedMessageError and no other error',
    (text) => {
      expect(() => decodeHello(Buffer.from(text))).toThrow(MalformedMessageError);
      expect(() => decodeAnswer(Buffer.from(text))).toThrow(MalformedMessageError);
    },
  );
});
