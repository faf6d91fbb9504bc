import { Controller, Get, Inject, Param, Query, Req } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type {
  ReadQuery,
  StateHistory,
  StateHistoryQuery,
  StateLevel,
  StateList,
  StatePath,
  StateQuery,
} from '@quorate/contract';
import { NodeMachine } from '@quorate/embed/internals';
import { errorBody, HttpError } from '@quorate/http';
import { RaftService } from '@quorate/nest';
import type { StateSummary } from '@quorate/raft/internals';
import { checkRead, KvService, mayRead } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import type { FastifyRequest } from 'fastify';
import { withCaller } from '../access/caller.js';
import { clusterErrors, Endpoint } from '../http/endpoint.js';
import { withMemory } from '../http/request-memory.js';
import { historyOf } from '../states/state-history.js';
import { levelOf } from '../states/state-level.js';

@ApiTags('states')
@Controller('states')
export class StatesController {
  constructor(
    private readonly kv: KvService,
    private readonly machine: NodeMachine,
    @Inject(RaftService) private readonly raft: RaftService,
  ) {}

  @Get()
  @Endpoint(routes.listStates, 'List typed states', { errors: clusterErrors })
  listStates(
    @Query({ schema: routes.listStates.query }) query: ReadQuery,
    @Req() request: FastifyRequest,
  ): Promise<StateList> {
    const list = () => ({
      items: this.machine.states
        .filter(({ name }) => mayRead(request.token, name))
        .map(({ root: _, ...summary }) => summary),
    });
    return this.kv.read(list, withCaller(request, query));
  }

  @Get(':name')
  @Endpoint(routes.getState, 'Read one value of a state, with a page of its children', {
    errors: [404, ...clusterErrors],
  })
  getState(
    @Param({ schema: routes.getState.params }) { name }: StatePath,
    @Query({ schema: routes.getState.query }) query: StateQuery,
    @Req() request: FastifyRequest,
  ): Promise<StateLevel> {
    checkRead(request.token, name);
    return this.kv.read(
      () => {
        const state = this.#state(name);
        const level = levelOf(state, query);
        if (level === null) throw notFound(`The state '${name}' has nothing at '${query.path}'.`);
        return { index: state.index, ...level };
      },
      withMemory(request, query),
    );
  }

  @Get(':name/history')
  @Endpoint(routes.getStateHistory, 'Read the latest actions of a state, with their changes', {
    errors: [404, ...clusterErrors],
  })
  getStateHistory(
    @Param({ schema: routes.getStateHistory.params }) { name }: StatePath,
    @Query({ schema: routes.getStateHistory.query }) query: StateHistoryQuery,
    @Req() request: FastifyRequest,
  ): Promise<StateHistory> {
    checkRead(request.token, name);
    const history = () => historyOf(this.raft.node.log, this.#state(name), query);
    return this.kv.read(history, withMemory(request, query));
  }

  #state(name: string): StateSummary {
    const state = this.machine.states.find((one) => one.name === name);
    if (state !== undefined) return state;
    throw notFound(`There is no state '${name}'. A state begins with its first action.`);
  }
}

function notFound(message: string): HttpError {
  return new HttpError(404, errorBody('state-not-found', message));
}
