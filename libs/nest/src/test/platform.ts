/** The long tests run these tests again with each version of Nest, and replace this adapter by that of Express. */
export { FastifyAdapter as Adapter } from '@nestjs/platform-fastify';
