// A host on the built package. Its handler is slow, and notes each party in a file when it is done.
import { appendFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { NestFactory } from '@nestjs/core';
import { EventsHandler } from '@nestjs/cqrs';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { Biolithic, BiolithicModule } from '../../dist/app/library/index.js';
import { PartyRegistered } from '../../dist/app/library/events.js';

const [data, notes] = process.argv.slice(2);

class Handler {
  async handle(event) {
    await sleep(30);
    appendFileSync(notes, `${event.data.party}\n`);
  }
}
EventsHandler(PartyRegistered)(Handler);

const module = { imports: [BiolithicModule.forRoot({ data, logLevel: 'silent', rateLimit: 0 })], providers: [Handler] };
const app = await NestFactory.create(module, new FastifyAdapter(), { logger: ['error'] });
await app.listen(0, '127.0.0.1');
process.send({ url: await app.getUrl(), founderToken: await app.get(Biolithic).founderToken() });
