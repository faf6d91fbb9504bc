import { Body, Controller, Delete, Get, Param, Post } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Fault, FaultList, FaultRequest } from '@quorate/contract';
import { FaultsService } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import { Endpoint } from '../http/endpoint.js';

@ApiTags('faults')
@Controller('faults')
export class FaultsController {
  constructor(private readonly faults: FaultsService) {}

  @Get()
  @Endpoint(routes.listFaults, 'List the active faults', { errors: [404] })
  listFaults(): FaultList {
    return this.faults.list();
  }

  @Post()
  @Endpoint(routes.injectFault, 'Drop or delay messages between this node and a peer', {
    errors: [404],
  })
  injectFault(@Body({ schema: routes.injectFault.body }) fault: FaultRequest): Fault {
    return this.faults.inject(fault);
  }

  @Delete(':id')
  @Endpoint(routes.healFault, 'Remove an injected fault', { errors: [404] })
  healFault(@Param('id') id: string): FaultList {
    return this.faults.heal(id);
  }

  @Delete()
  @Endpoint(routes.healAllFaults, 'Remove all injected faults', { errors: [404] })
  healAllFaults(): FaultList {
    return this.faults.healAll();
  }
}
