import { NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { Biolithic } from 'biolithic';
import { AppModule } from './app.module.js';
import { addSwaggerUi } from './swagger.js';

// At the level "log", Nest would list each of Biolithic's routes.
const app = await NestFactory.create(AppModule, new FastifyAdapter(), { logger: ['warn', 'error', 'fatal'] });
app.enableShutdownHooks();
addSwaggerUi(app);
await app.listen(process.env.PORT ?? 3000, '127.0.0.1');

const biolithic = app.get(Biolithic);
console.log(
  biolithic.isFounded ? `Open ${await app.getUrl()}` : `To found a community, open ${biolithic.foundingUrl()}`,
);
