import { Body, Controller, Delete, Get, Param, Post, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { Fault, FaultList, FaultRequest, NoQuery } from '@quorate/contract';
import { FaultsService } from '@quorate/services';
import { jsonBody } from '../http/bodies/json-body.js';
import { Endpoint } from '../http/endpoint.js';

@ApiTags('faults')
@Controller('faults')
export class FaultsController {
  constructor(private readonly faults: FaultsService) {}

  @Get()
  @Endpoint({
    summary: 'List the active faults',
    role: 'reader',
    limited: 'allowed',
    answer: FaultList,
    errors: [404],
  })
  listFaults(@Query({ schema: NoQuery }) _query: NoQuery): FaultList {
    return this.faults.list();
  }

  @Post()
  @Endpoint({
    summary: 'Drop or delay messages between this node and a peer',
    role: 'operator',
    body: jsonBody(),
    answer: Fault,
    errors: [404],
  })
  injectFault(
    @Body({ schema: FaultRequest }) fault: FaultRequest,
    @Query({ schema: NoQuery }) _query: NoQuery,
  ): Fault {
    return this.faults.inject(fault);
  }

  @Delete(':id')
  @Endpoint({ summary: 'End a fault', role: 'operator', answer: FaultList, errors: [404] })
  healFault(@Param('id') id: string, @Query({ schema: NoQuery }) _query: NoQuery): FaultList {
    return this.faults.heal(id);
  }

  @Delete()
  @Endpoint({ summary: 'End all faults', role: 'operator', answer: FaultList, errors: [404] })
  healAllFaults(@Query({ schema: NoQuery }) _query: NoQuery): FaultList {
    return this.faults.healAll();
  }
}
