import { Controller, Get, Inject, Param, Query } from '@nestjs/common';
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
import type { StateSummary } from '@quorate/typed/internals';
import { checkRead, KvService, mayRead } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import { clusterErrors, Endpoint } from '../http/endpoint.js';
import { Context, type HttpContext } from '../http/http-context.js';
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
    @Context() context: HttpContext,
    @Query({ schema: routes.listStates.query }) query: ReadQuery,
  ): Promise<StateList> {
    return this.kv.read(context, query, () => ({
      items: this.machine.states
        .filter(({ name }) => mayRead(context.caller, name))
        .map(({ root: _, ...summary }) => summary),
    }));
  }

  @Get(':name')
  @Endpoint(routes.getState, 'Read one value of a state, with a page of its children', {
    errors: [404, ...clusterErrors],
  })
  getState(
    @Context() context: HttpContext,
    @Param({ schema: routes.getState.params }) { name }: StatePath,
    @Query({ schema: routes.getState.query }) query: StateQuery,
  ): Promise<StateLevel> {
    checkRead(context.caller, name);
    return this.kv.read(context, query, () => {
      const state = this.#state(name);
      const level = levelOf(state, query);
      if (level === null) throw notFound(`The state '${name}' has nothing at '${query.path}'.`);
      return { index: state.index, ...level };
    });
  }

  @Get(':name/history')
  @Endpoint(routes.getStateHistory, 'Read the latest actions of a state, with their changes', {
    errors: [404, ...clusterErrors],
  })
  getStateHistory(
    @Context() context: HttpContext,
    @Param({ schema: routes.getStateHistory.params }) { name }: StatePath,
    @Query({ schema: routes.getStateHistory.query }) query: StateHistoryQuery,
  ): Promise<StateHistory> {
    checkRead(context.caller, name);
    const history = () => historyOf(this.raft.node.log, this.#state(name), query);
    return this.kv.read(context, query, history);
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
