import { actionFeature, changesFeature } from '../../replica/features.js';
import { encode } from '../../values/value-codec.js';
import { callsText } from '../../typed/calls.js';
import { own, type TypedResult } from '../../typed/commands.js';
import { type Proposer, unsent } from '../../typed/sending/proposer.js';
import { replyAt, settle, type Waiting } from '../../typed/sending/waiting-calls.js';

export function oldInitialCommand(initial: object): Uint8Array {
  return own(Buffer.from(JSON.stringify({ initial: encode(initial, 'state') })));
}

/** Logs and settles the calls as version 0.1 did. Returns those that have to be sent as changes instead. */
export async function sendOldCalls(
  proposer: Proposer,
  calls: readonly Waiting[],
  deadline: number,
): Promise<Waiting[]> {
  const { node } = proposer;
  const { features } = node;
  const ended = new Set<Waiting>();
  const send = async (group: readonly Waiting[], propose: () => Promise<TypedResult>) => {
    if (group.length === 0) return;
    try {
      const answers = await propose();
      if (answers === false) return;
      for (const [at, waiting] of group.entries()) settle(waiting, replyAt(answers, at));
    } catch (error) {
      for (const waiting of group) waiting.reject(error);
    }
    for (const waiting of group) ended.add(waiting);
  };

  const known = calls.filter(({ action }) => features.has(actionFeature(action)));
  const unknown = calls.filter(({ action }) => !features.has(actionFeature(action)));
  const plain = known.filter(({ key }) => key === undefined);
  const keyed = known.filter(({ key }) => key !== undefined);
  await Promise.all([
    send(plain, () => proposer.propose(callsCommand(plain.map(({ call }) => call)), deadline)),
    ...keyed.map((one) =>
      send([one], async () => {
        const options = { key: one.key, ...proposer.until(deadline) };
        return (await node.propose(callsCommand([one.call]), options)).result;
      }),
    ),
    // An action that an older member lacks waits for the switch.
    send(unknown, async () => {
      await features.require(changesFeature, proposer.until(deadline)).catch(unsent);
      return false;
    }),
  ]);
  return calls.filter((waiting) => !ended.has(waiting));
}

function callsCommand(calls: readonly string[]): Uint8Array {
  return own(Buffer.from(callsText(calls)));
}
