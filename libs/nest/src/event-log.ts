import type { LoggerService } from '@nestjs/common';
import type { RaftEvent, RaftNode } from '@quorate/raft';

/** Logs what the operator of an application needs to know, until the node closes. */
export async function logEvents(node: RaftNode<unknown>, logger: LoggerService): Promise<void> {
  for await (const event of node.events({ since: 1 })) {
    const line = event.type === 'dropped' ? null : lineOf(event, node);
    if (line !== null) logger[line[0]](line[1]);
  }
}

function lineOf(
  event: RaftEvent,
  node: RaftNode<unknown>,
): ['log' | 'warn' | 'error', string] | null {
  switch (event.type) {
    case 'started':
      return ['log', `${node.status.id} started. ${node.unreadiness ?? ''}`.trim()];
    case 'founding-waits':
      return ['log', event.message];
    case 'leader-changed': {
      if (event.leader === null) return ['log', 'waiting for a majority to elect a leader'];
      const ids = node.status.configuration.members.map(({ id }) => id);
      const alone = ids.length === 1 ? '. It is the only member, so nothing is replicated' : '';
      return ['log', `${event.leader} leads in term ${event.term}${alone}`];
    }
    case 'peer-connected':
      return ['log', `connected to ${event.peer}`];
    case 'peer-disconnected':
      return ['warn', `lost the connection to ${event.peer}`];
    case 'connection-refused':
      return ['warn', `refused a connection from ${event.remote}: ${event.reason}`];
    case 'not-taken-back':
      return ['warn', `cannot add ${event.peer} again: ${event.reason}`];
    case 'refused-as-copy':
      return ['error', `${event.peer} refuses this node: ${event.reason}`];
    case 'rolled-back':
      return [
        'warn',
        'the volume is an older copy: this node does not vote until it has caught up',
      ];
    case 'removed':
      return ['warn', 'this node was removed from the cluster'];
    case 'disk-stalled':
      return ['warn', `the disk has not answered for ${Math.round(event.ms)} ms`];
    case 'founded-twice':
    case 'stranger-refused':
      return ['error', event.message];
    case 'founding-failed':
    case 'adoption-failed':
    case 'snapshot-failed':
    case 'log-read-failed':
    case 'write-failed':
    case 'failed':
      return ['error', `${event.type.replace('-', ' ')}: ${event.error}`];
    case 'stopping':
      return ['log', 'shutting down'];
    default:
      return null;
  }
}
