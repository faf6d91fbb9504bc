import type { NodeReport, NodeStatus } from '@quorate/contract';
import type { RaftService } from '@quorate/nest';
import { expect, it, vi } from 'vitest';
import { ChannelReports } from './channel-reports.js';

const report: NodeReport = {
  id: 'n1',
  clusterId: 'c',
  commitIndex: 1,
  role: 'leader',
  term: 1,
  leader: null,
  members: [],
  configurationIndex: 1,
  storageFault: null,
};

/** The reports of a leader with one client. */
function leaderOf(members: readonly string[]) {
  const transferLeadership = vi.fn<() => Promise<void>>().mockRejectedValue(new Error('failed'));
  const node = { status: { role: 'leader', configuration: { members } }, transferLeadership };
  const reports = new ChannelReports(
    { node } as unknown as RaftService,
    () => report as NodeStatus,
  );
  const client = vi.fn<(report: NodeReport) => void>();
  reports.subscribe(client);
  return { reports, client, transferLeadership };
}

/** Whether the work ends without any timer. */
const endsNow = (work: Promise<void>) =>
  Promise.race([work.then(() => true), new Promise((resolve) => setImmediate(resolve, false))]);

it('a leaving leader begins its transfer, and waits only until its last client has gone', async () => {
  const { reports, client, transferLeadership } = leaderOf(['n1', 'n2']);
  const leaving = reports.leave();
  expect(transferLeadership).toHaveBeenCalledOnce();
  expect(client).toHaveBeenCalledExactlyOnceWith({ ...report, isLeaving: true });
  expect(await endsNow(leaving)).toBe(false);
  reports.unsubscribe(client);
  expect(await endsNow(leaving)).toBe(true);
});

it('the only member does not ask its clients to move', async () => {
  const { reports, client } = leaderOf(['n1']);
  expect(await endsNow(reports.leave())).toBe(true);
  expect(client).not.toHaveBeenCalled();
});
