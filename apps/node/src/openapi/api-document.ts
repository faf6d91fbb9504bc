import { type INestApplication, Injectable } from '@nestjs/common';
import type { OpenAPIObject } from '@nestjs/swagger';
import { hasStore, type ServedNode } from '@quorate/embed/internals';
import type { routes } from '@quorate/services/routes';
import { ProcessService } from '../process/process.service.js';

/** The OpenAPI document, made from the controllers. It is made at its first use, so that it takes no time or memory before. */
@Injectable()
export class ApiDocument {
  #described: { readonly app: INestApplication; readonly served: ServedNode } | null = null;
  #document: OpenAPIObject | null = null;

  constructor(private readonly processes: ProcessService) {}

  describe(app: INestApplication, served: ServedNode): void {
    this.#described = { app, served };
  }

  async read(): Promise<OpenAPIObject> {
    if (this.#described === null) throw new Error('There is no application to describe yet.');
    const { app, served } = this.#described;
    const { createDocument } = await import('./create-document.js');
    const abilities = { hasStore: hasStore(served), rejected: this.#rejectedBy(served) };
    return (this.#document ??= createDocument(app, abilities));
  }

  /** The routes that only explain why this node lacks their feature. */
  #rejectedBy({ node, status }: ServedNode): (keyof typeof routes)[] {
    const { stateMachine, snapshots } = node.internals.options;
    const hasSnapshots = snapshots !== undefined && stateMachine.snapshot !== undefined;
    return [
      ...(status().faults
        ? []
        : (['listFaults', 'injectFault', 'healFault', 'healAllFaults'] as const)),
      ...(this.processes.control === 'offered' ? [] : (['killNode', 'restartNode'] as const)),
      ...(hasSnapshots ? [] : (['takeSnapshot', 'getSnapshot', 'getBackup'] as const)),
    ];
  }
}
