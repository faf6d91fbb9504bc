import { Controller, Get } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Access } from '@quorate/contract';
import { routes } from '@quorate/services/routes';
import { accessOf } from '../access/access-of.js';
import { Endpoint } from '../http/endpoint.js';
import { Context, type HttpContext } from '../http/http-context.js';

@ApiTags('node')
@Controller('access')
export class AccessController {
  @Get()
  @Endpoint(routes.getAccess, "Read your token's name, role and scope")
  getAccess(@Context() { caller }: HttpContext): Access {
    return accessOf(caller);
  }
}
