import type { RaftNode } from '@quorate/raft';
import type { MemberRequest, MemberResponse } from './protocol.js';

/** Reports that the node is open, answers each request of the benchmark, and ends the process with the benchmark. */
export function answerRequests(
  node: Pick<RaftNode<unknown>, 'status' | 'close'>,
  execute: (request: MemberRequest) => Promise<MemberResponse>,
): void {
  process.on('message', (request: MemberRequest) => {
    void execute(request).then(send, (error: unknown) =>
      send({ type: 'failed', error: String(error) }),
    );
  });
  process.on('disconnect', () => void node.close().then(() => process.exit(0)));
  send({ type: 'open', address: node.status.address });
}

function send(response: MemberResponse): void {
  process.send?.(response);
}
