import { Controller, Get, Header } from '@nestjs/common';
import { ApiTags, type OpenAPIObject } from '@nestjs/swagger';
import { routes } from '@quorate/services/routes';
import { z } from 'zod';
import { content, Endpoint } from '../http/endpoint.js';
import { ApiDocument } from '../openapi/api-document.js';
import page from '../openapi/docs.html?raw';

/**
 * Serves the OpenAPI document and Swagger UI. They need no token, because they contain no data, and
 * a browser cannot send a token when it opens a page. `SwaggerModule.setup` would add routes that
 * bypass the guards.
 */
@ApiTags('docs')
@Controller()
export class OpenApiController {
  // All responses share these buffers, so slow clients use no extra memory.
  #script: Buffer | undefined;
  #style: Buffer | undefined;

  constructor(private readonly api: ApiDocument) {}

  @Get('openapi.json')
  @Endpoint(routes.getOpenApi, 'Read this OpenAPI document', { answer: z.looseObject({}) })
  getOpenApi(): Promise<OpenAPIObject> {
    return this.api.read();
  }

  /** Swagger UI can change the cluster, so `frame-ancestors` prevents clickjacking. */
  @Get('docs')
  @Endpoint(routes.getDocsPage, 'Open Swagger UI', { answer: content('text/html') })
  @Header('content-type', 'text/html; charset=utf-8')
  @Header(
    'content-security-policy',
    "default-src 'self' 'unsafe-inline' data: blob:; frame-ancestors 'none'",
  )
  getDocsPage(): string {
    return page;
  }

  @Get('docs/swagger-ui.js')
  @Endpoint(routes.getDocsScript, 'Read the Swagger UI script', {
    answer: content('text/javascript'),
  })
  @Header('content-type', 'text/javascript; charset=utf-8')
  async getDocsScript(): Promise<Buffer> {
    const script = await import('swagger-ui-dist/swagger-ui-bundle.js?raw');
    return (this.#script ??= Buffer.from(script.default));
  }

  @Get('docs/swagger-ui.css')
  @Endpoint(routes.getDocsStyle, 'Read the Swagger UI stylesheet', { answer: content('text/css') })
  @Header('content-type', 'text/css; charset=utf-8')
  async getDocsStyle(): Promise<Buffer> {
    const style = await import('swagger-ui-dist/swagger-ui.css?raw');
    return (this.#style ??= Buffer.from(style.default));
  }
}
