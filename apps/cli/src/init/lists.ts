import { CommandError, exitCodes } from '../errors.js';

/** A node as a list names it. */
export interface ListedNode {
  readonly id: string;
  readonly host: string;
  readonly port: number | null;
  /** Its text in the list. */
  readonly typed: string;
}

/** Reads a list such as `n1=host1,n2=host2:9001`. */
export function nodesIn(list: string): ListedNode[] {
  return someItemsOf(list, 'node').map((typed) => {
    const [, id, address] = /^([^=]+)=(.+)$/.exec(typed) ?? [];
    if (id === undefined || address === undefined) {
      refuse(`'${typed}' is not like n1=host1 or n1=host1:9000`);
    }
    return { id, ...partsOf(address), typed };
  });
}

/** Also accepts the form of `nodesIn`. */
export function idsIn(list: string): string[] {
  return someItemsOf(list, 'node').map((item) => item.replace(/=.*/, ''));
}

/** Leaves out ports, which a certificate does not have. */
export function hostsIn(list: string): string[] {
  return itemsOf(list).map((item) => partsOf(item).host);
}

/** An empty list is an error, because it may come from a shell variable that is not set. */
export function someItemsOf(list: string, kind: string): string[] {
  const items = itemsOf(list);
  return items.length > 0 ? items : refuse(`The list names no ${kind}`);
}

export function refuse(reason: string): never {
  throw new CommandError(exitCodes.usage, `${reason}. Nothing was changed.`);
}

function itemsOf(list: string): string[] {
  return list.replaceAll(/\s*=\s*/g, '=').match(/[^\s,;"']+/g) ?? [];
}

function partsOf(typed: string) {
  const address = typed.replaceAll(/^\w+:\/\/|\/$/g, '');
  const [, host = address, port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(address) ?? [];
  return {
    host: host.toLowerCase().replaceAll(/^\[|[\].]$/g, ''),
    port: port === undefined ? null : Number(port),
  };
}
