import { beforeEach, describe, expect, it } from 'vitest';
import type { Member } from '../core/configuration.js';
import type { LocalIdentity } from '../transport/hello-parts.js';
import { AddressBook } from './address-book.js';

const at = (id: string, address: string): Member => ({
  id,
  address,
  incarnation: `${id}-volume`,
  role: 'voter',
  promote: false,
  attributes: { http: `http://${id}` },
});

/** A process of a member, as its handshake describes it. */
const processOf = (id: string, run: string, address: string): LocalIdentity => ({
  nodeId: id,
  incarnation: `${id}-volume`,
  clusterId: 'c1',
  attributes: { http: `http://${id}` },
  run,
  address,
});

const self = processOf('n1', 'own', 'n1:1');
const members = [at('n1', 'n1:1'), at('n2', 'n2:1')];
const configuration = (...changed: Member[]) => ({
  members: members.map((member) => changed.find(({ id }) => id === member.id) ?? member),
  outgoing: null,
});

let book: AddressBook;
beforeEach(() => {
  book = new AddressBook('n1', [{ id: 'n2', address: 'n2.example:1' }]);
  book.configure(members);
});

/** Dials n2 this number of times without success. Returns the addresses that were tried. */
function dialledInVain(times: number): (string | undefined)[] {
  return Array.from({ length: times }, () => {
    const address = book.addressOf('n2');
    book.failed('n2', address ?? '', null);
    return address;
  });
}

/** The process dials this node, while no process answers at the member's other addresses. So it is accepted. */
function accept(process: LocalIdentity): void {
  const verdict = book.judge(process);
  const addresses = verdict.type === 'unchecked' ? verdict.addresses : [];
  book.checked(
    process,
    addresses.map((address) => ({ address, identity: null })),
  );
  expect(book.judge(process).type).toBe('accepted');
}

describe('addressOf', () => {
  it('returns the recorded address, then the one that the member reported, then the listed one', () => {
    expect(dialledInVain(3)).toEqual(['n2:1', 'n2.example:1', 'n2:1']);
    accept(processOf('n2', 'a', 'n2:2'));
    book.closed('n2');
    expect(dialledInVain(4)).toEqual(['n2:2', 'n2.example:1', 'n2:1', 'n2:2']);
  });

  it('returns the address from a probe of the member if its recorded address does not answer', () => {
    book.probedBy(processOf('n2', 'second', 'n2.moved:1'));
    book.probedBy({ ...processOf('n2', 'third', 'elsewhere:1'), incarnation: 'another volume' });
    expect(dialledInVain(2)).toEqual(['n2:1', 'n2.moved:1']);
  });

  it('returns the recorded address as long as the node that answers there may be the member', () => {
    for (const code of ['unchecked', 'copy', 'dialer-blank', 'of a later version']) {
      book.failed('n2', 'n2:1', code);
      expect(book.addressOf('n2')).toBe('n2:1');
    }
    book.failed('n2', 'n2:1', 'node-mismatch');
    expect(book.addressOf('n2')).toBe('n2.example:1');
  });

  it('knows the address of a node that dialled before it became a member', () => {
    book.configure([]);
    book.judge(processOf('n2', 'a', 'n2:2'));
    book.configure(members);
    expect(dialledInVain(2)).toEqual(['n2:1', 'n2:2']);
  });

  it('returns a new address as soon as the configuration has it', () => {
    book.answered('n2', 'n2:1', processOf('n2', 'a', 'n2:1'));
    book.configure([at('n2', 'n2:7')]);
    expect(book.addressOf('n2')).toBe('n2:7');
  });
});

describe('a member that dials from another address', () => {
  const moved = processOf('n2', 'b', 'n2:2');

  it('accepts the member if no process answers at its recorded address', () => {
    expect(book.judge(moved)).toEqual({ type: 'unchecked', addresses: ['n2:1'] });
    book.checked(moved, [{ address: 'n2:1', identity: null }]);
    expect(book.judge(moved).type).toBe('accepted');
  });

  it('checks the recorded address even if this node has just failed to reach it', () => {
    dialledInVain(1);
    expect(book.judge(moved).type).toBe('unchecked');
  });

  it('accepts the member if another node now has its recorded address', () => {
    book.checked(moved, [{ address: 'n2:1', identity: processOf('n3', 'c', 'n2:1') }]);
    expect(book.judge(moved).type).toBe('accepted');
  });

  it('accepts the member if the volume at its recorded address was recovered into another cluster', () => {
    const recovered = { ...processOf('n2', 'c', 'n2:1'), clusterId: 'c2' };
    book.checked(moved, [{ address: 'n2:1', identity: recovered }]);
    expect(book.judge(moved).type).toBe('accepted');
  });

  it('accepts the member if the same process also answers at its recorded address', () => {
    book.checked(moved, [{ address: 'n2:1', identity: moved }]);
    expect(book.judge(moved).type).toBe('accepted');
    expect(book.addressOf('n2')).toBe('n2:1');
  });

  it('refuses the dialer as a copy while another process answers at the recorded address', () => {
    book.answered('n2', 'n2:1', processOf('n2', 'a', 'n2:1'));
    expect(book.judge(moved)).toEqual({ type: 'unchecked', addresses: ['n2:1'] });
    book.checked(moved, [{ address: 'n2:1', identity: processOf('n2', 'a', 'n2:1') }]);
    expect(book.judge(moved)).toEqual({ type: 'copy', original: 'n2:1' });
    expect(book.judge(processOf('n2', 'a', 'n2:1')).type).toBe('accepted');
    book.closed('n2');
    expect(book.judge(moved).type).toBe('copy');
    accept({ ...moved, run: 'restarted' });
  });

  it('does not accept the dialer if a probe fails, but the connection to the member is open', () => {
    book.answered('n2', 'n2:1', processOf('n2', 'a', 'n2:1'));
    book.checked(moved, [{ address: 'n2:1', identity: null }]);
    expect(book.judge(moved).type).toBe('unchecked');
  });

  it('no longer accepts the dialer when a process answers at the recorded address again', () => {
    dialledInVain(1);
    accept(moved);
    book.answered('n2', 'n2:2', moved);
    const original = processOf('n2', 'a', 'n2:1');
    expect(book.judge(original)).toEqual({ type: 'unchecked', addresses: ['n2:1', 'n2:2'] });
    book.checked(original, [
      { address: 'n2:1', identity: original },
      { address: 'n2:2', identity: moved },
    ]);
    expect(book.addressOf('n2')).toBe('n2:1');
    expect(book.judge(original).type).toBe('accepted');
    expect(book.judge(moved).type).toBe('unchecked');
  });
});

describe('a process that reports the recorded address of a member', () => {
  it('refuses a process as a copy if one with another run answers at the same address', () => {
    const original = processOf('n2', 'a', 'n2:1');
    book.answered('n2', 'n2:1', original);
    const copy = processOf('n2', 'b', 'n2:1');
    expect(book.judge(copy).type).toBe('unchecked');
    book.checked(copy, [{ address: 'n2:1', identity: original }]);
    expect(book.judge(copy).type).toBe('copy');
  });

  it('accepts a restarted member, even if the connection to its previous process is still open', () => {
    book.answered('n2', 'n2:1', processOf('n2', 'a', 'n2:1'));
    const restarted = processOf('n2', 'b', 'n2:1');
    book.checked(restarted, [{ address: 'n2:1', identity: restarted }]);
    expect(book.judge(restarted).type).toBe('accepted');
  });
});

it('accepts dialers without a run, which are of an older version, and dialers that are not members', () => {
  book.answered('n2', 'n2:1', processOf('n2', 'a', 'n2:1'));
  const { nodeId, incarnation, clusterId, attributes } = processOf('n2', 'b', 'n2:2');
  const older = { nodeId, incarnation, clusterId, attributes };
  expect(book.judge(older).type).toBe('accepted');
  expect(book.judge(processOf('n9', 'c', 'n9:1')).type).toBe('accepted');
  const emptied = { ...processOf('n2', 'b', 'n2:2'), incarnation: 'new' };
  expect(book.judge(emptied).type).toBe('accepted');
});

describe('corrections', () => {
  function moveTo(address: string, run = 'b'): void {
    const process = processOf('n2', run, address);
    dialledInVain(1);
    accept(process);
    expect(book.answered('n2', address, process)).toEqual(['n2:1']);
    book.checked(process, [{ address: 'n2:1', identity: null }]);
  }

  it('corrections contain the new address of a member that no longer answers at the recorded one', () => {
    expect(book.corrections(configuration(), self)).toEqual([]);
    moveTo('n2:2');
    const corrected = at('n2', 'n2:2');
    expect(book.corrections(configuration(), self)).toEqual([corrected]);
    book.configure([corrected]);
    expect(book.corrections(configuration(corrected), self)).toEqual([]);
    expect(book.addressOf('n2')).toBe('n2:2');
  });

  it('corrections do not contain a member that answers at its recorded address again', () => {
    const process = processOf('n2', 'b', 'n2:1');
    dialledInVain(1);
    book.answered('n2', 'n2.example:1', process);
    book.checked(process, [{ address: 'n2:1', identity: process }]);
    expect(book.corrections(configuration(), self)).toEqual([]);
    expect(book.addressOf('n2')).toBe('n2.example:1');
    book.closed('n2');
    expect(book.addressOf('n2')).toBe('n2:1');
  });

  it('corrected addresses are dialled and checked like any recorded ones', () => {
    moveTo('n2:2');
    book.configure([at('n2', 'n2:2')]);
    book.closed('n2');
    expect(book.addressOf('n2')).toBe('n2:2');
    const elsewhere = processOf('n2', 'c', 'n2:3');
    expect(book.judge(elsewhere)).toEqual({ type: 'unchecked', addresses: ['n2:2'] });
  });

  it('corrections contain the changed attributes of a member', () => {
    const process = { ...processOf('n2', 'b', 'n2:1'), attributes: { http: 'http://n2:8001' } };
    book.answered('n2', 'n2:1', process);
    const corrected = { ...at('n2', 'n2:1'), attributes: process.attributes };
    expect(book.corrections(configuration(), self)).toEqual([corrected]);
    book.configure([corrected]);
    expect(book.corrections(configuration(corrected), self)).toEqual([]);
  });

  it('corrections are requested only once for each process, because others may reach it at another address', () => {
    moveTo('n2:2');
    book.corrected(book.corrections(configuration(), self));
    expect(book.corrections(configuration(), self)).toEqual([]);
  });

  it('corrections do not contain a node that has been removed', () => {
    moveTo('n2:2');
    const alone = { members: [at('n1', 'n1:1')], outgoing: null };
    expect(book.corrections(alone, self)).toEqual([]);
  });

  it('corrections contain this node only if it is alone, or if another member has its recorded address', () => {
    const before = at('n1', 'localhost:1');
    expect(book.corrections(configuration(before), self)).toEqual([]);
    expect(book.corrections({ members: [before], outgoing: null }, self)).toEqual([
      at('n1', 'n1:1'),
    ]);
    moveTo('localhost:1');
    const both = book.corrections(configuration(before), self);
    expect(both.map(({ id, address }) => [id, address])).toEqual([
      ['n2', 'localhost:1'],
      ['n1', 'n1:1'],
    ]);
  });
});
