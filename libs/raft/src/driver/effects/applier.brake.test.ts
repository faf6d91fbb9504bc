import { describe, expect, it } from 'vitest';
import { appendResponse, heartbeatResponse } from '../../../test/cluster/messages.js';
import type { Message } from '../../core/message.js';
import { defaultLimits, defaultTiming } from '../../core/options.js';
import { ApplyBrake } from './applier.js';

function setup(replayedBytes = 0) {
  const sent: Message[] = [];
  const applier = { waitingBytes: replayedBytes };
  const tuning = { timing: defaultTiming, limits: { ...defaultLimits, maxUncommittedBytes: 100 } };
  const send = (to: string, message: Message) => {
    if (!brake.delays(to, message)) sent.push(message);
  };
  const brake = new ApplyBrake({ tuning, send }, applier);
  brake.started();
  const waitFor = (bytes: number) => {
    applier.waitingBytes = bytes;
    brake.advanced();
  };
  return { sent, waitFor, send: (message: Message) => send('n1', message) };
}

describe('a follower that has more than `maxUncommittedBytes` to apply', () => {
  it('sends its latest acknowledgement once, when it has applied enough', () => {
    const { sent, waitFor, send } = setup();
    waitFor(200);
    send(appendResponse({ term: 1, match: 1 }));
    send(appendResponse({ term: 1, match: 2 }));
    waitFor(101);
    expect(sent).toEqual([]);
    waitFor(100);
    waitFor(0);
    expect(sent).toMatchObject([{ match: 2 }]);
  });

  it('answers heartbeats at once', () => {
    const { sent, waitFor, send } = setup();
    waitFor(200);
    send(heartbeatResponse({ term: 1 }));
    expect(sent).toHaveLength(1);
  });

  it('does not count the log that it replays at its start', () => {
    const { sent, waitFor, send } = setup(1000);
    send(appendResponse({ term: 1, match: 1 }));
    waitFor(0);
    waitFor(200);
    send(appendResponse({ term: 1, match: 2 }));
    expect(sent).toMatchObject([{ match: 1 }]);
  });
});
