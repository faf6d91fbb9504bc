import { Controller, Get, Header, Query } from '@nestjs/common';
import { ApiTags, type OpenAPIObject } from '@nestjs/swagger';
import { NoQuery } from '@quorate/contract';
import { z } from 'zod';
import { content, Endpoint } from '../http/endpoint.js';
import { ApiDocument } from './api-document.js';
import page from './docs.html?raw';

/**
 * The description of the API. It needs no token, because it is the same on every node and a browser cannot send one for a
 * page. `SwaggerModule.setup` would add routes that do not pass the guard.
 */
@ApiTags('docs')
@Controller()
export class OpenApiController {
  // All answers share these bytes, so clients that read slowly take no memory.
  #script: Buffer | undefined;
  #style: Buffer | undefined;

  constructor(private readonly api: ApiDocument) {}

  @Get('openapi.json')
  @Endpoint({ summary: 'Read this document', role: 'anyone', answer: z.looseObject({}) })
  getOpenApi(@Query({ schema: NoQuery }) _query: NoQuery): Promise<OpenAPIObject> {
    return this.api.read();
  }

  /** The page can change the cluster, so no other page may show it in a frame. */
  @Get('docs')
  @Endpoint({
    summary: 'Show this document as a page',
    role: 'anyone',
    answer: content('text/html'),
  })
  @Header('content-type', 'text/html; charset=utf-8')
  @Header(
    'content-security-policy',
    "default-src 'self' 'unsafe-inline' data: blob:; frame-ancestors 'none'",
  )
  getDocsPage(@Query({ schema: NoQuery }) _query: NoQuery): string {
    return page;
  }

  @Get('docs/swagger-ui.js')
  @Endpoint({
    summary: "Read the page's script",
    role: 'anyone',
    answer: content('text/javascript'),
  })
  @Header('content-type', 'text/javascript; charset=utf-8')
  async getDocsScript(@Query({ schema: NoQuery }) _query: NoQuery): Promise<Buffer> {
    const script = await import('swagger-ui-dist/swagger-ui-bundle.js?raw');
    return (this.#script ??= Buffer.from(script.default));
  }

  @Get('docs/swagger-ui.css')
  @Endpoint({ summary: "Read the page's style", role: 'anyone', answer: content('text/css') })
  @Header('content-type', 'text/css; charset=utf-8')
  async getDocsStyle(@Query({ schema: NoQuery }) _query: NoQuery): Promise<Buffer> {
    const style = await import('swagger-ui-dist/swagger-ui.css?raw');
    return (this.#style ??= Buffer.from(style.default));
  }
}
