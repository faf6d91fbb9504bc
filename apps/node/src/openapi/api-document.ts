import { type INestApplication, Injectable } from '@nestjs/common';
import type { OpenAPIObject } from '@nestjs/swagger';

/** The OpenAPI document, made from the controllers. It is made at its first use, so that it takes no time or memory before. */
@Injectable()
export class ApiDocument {
  #app: INestApplication | null = null;
  #document: OpenAPIObject | null = null;

  describe(app: INestApplication): void {
    this.#app = app;
  }

  async read(): Promise<OpenAPIObject> {
    if (this.#app === null) throw new Error('There is no application to describe yet.');
    const { createDocument } = await import('./create-document.js');
    return (this.#document ??= createDocument(this.#app));
  }
}
