// A host's routes are its own, and Biolithic's work beside them as on its own server.
import { Writable } from 'node:stream';
import compress from '@fastify/compress';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import {
  Body,
  Catch,
  Controller,
  Get,
  Injectable,
  Post,
  Query,
  ValidationPipe,
  VersioningType,
  type ArgumentsHost,
  type CallHandler,
  type ExecutionContext,
} from '@nestjs/common';
import { APP_GUARD, APP_INTERCEPTOR } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { map } from 'rxjs';
import request from 'supertest';
import { ForLinkedPersons, ForRoles, isBiolithicRoute, Viewing } from '#app/library/index.ts';
import { BiolithicWebModule } from '#app/library/web.ts';
import { Call } from '#app/library/parts.ts';
import type { Viewer } from '#kernel';
import { ClockWatch } from '#runtime';
import { startHost, type Host } from '../../support/host.ts';
import type { Townsperson } from '../../support/person.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import type { TestTown } from '../../support/town.ts';

@Controller()
class Shop {
  @Get()
  hello() {
    return 'Hello World!';
  }

  @Get('proposals/of-the-shop')
  offers(@Query() query: object) {
    return query;
  }

  @Get('stock.csv')
  stock() {
    return 'a,b';
  }

  @Post('orders')
  order(@Body() body: object) {
    return body;
  }

  @Get('till')
  @ForRoles('steward')
  till(@Viewing() viewer: Viewer) {
    return viewer;
  }

  @Get('window')
  @ForLinkedPersons()
  window() {
    return {};
  }
}

class Listing {
  @Get()
  list() {
    return [];
  }
}

@Controller('shelves')
@ForLinkedPersons()
class Shelves extends Listing {}

@Controller('safes')
@ForRoles('arbiter')
class Safes extends Listing {}

const signed = ({ token }: Townsperson) => ({ Authorization: `Bearer ${token}` });

describe('a plain host with the web app', () => {
  const directory = temporaryDirectory();
  let requestLog = '';
  let host: Host;
  let town: TestTown;
  const http = () => request(host.url);

  beforeAll(async () => {
    const stream = new Writable({ write: (line, _, done) => void ((requestLog += line), done()) });
    host = await startHost(directory.path, {
      imports: [BiolithicWebModule],
      controllers: [Shop, Shelves, Safes],
      options: { allowOrigins: 'https://town.example' },
      adapter: new FastifyAdapter({ logger: { stream } }),
    });
    town = await host.foundTown();
  });

  afterAll(async () => {
    await host.app.close();
    directory.remove();
  });

  test('its route gets none of our guards or headers, even under one of our paths', async () => {
    const { body, headers } = await http()
      .get('/proposals/of-the-shop?material=unknown&key=1')
      .set('Authorization', 'Bearer its-own')
      .expect(200);
    expect(body).toEqual({ material: 'unknown', key: '1' });
    expect(headers['content-security-policy']).toBeUndefined();
    expect((await http().get('/health/live')).headers['content-security-policy']).toBeDefined();
  });

  test('its bodies are parsed by its own parsers, within its own limit', async () => {
    await http().post('/orders').type('form').send('item=glass').expect(201, { item: 'glass' });
    const large = { note: 'x'.repeat(400_000) };
    await http().post('/orders').send(large).expect(201);
    const refusal = await http().post('/parties').set(signed(town.zara)).send(large).expect(413);
    expect(refusal.body.name).toBe('TooLarge');
  });

  test('its errors and unknown paths are Nest’s, and ours are problems', async () => {
    expect((await http().get('/nowhere').expect(404)).body).toMatchObject({ message: 'Cannot GET /nowhere' });
    expect((await http().post('/orders').type('json').send('{').expect(400)).body).toMatchObject({ statusCode: 400 });
    expect((await http().get('/lots/a/b/c').expect(404)).body.name).toBe('NoSuchRoute');
    expect((await http().delete('/protocols').expect(405)).body.name).toBe('MethodNotAllowed');
    expect((await http().post('/parties').type('json').send('{').expect(400)).body.name).toBe('NotJson');
  });

  test('it keeps GET /, where a browser gets our first page', async () => {
    await http().get('/').expect(200, 'Hello World!');
    await http()
      .get('/')
      .accept('text/html')
      .expect(200, /Rivermouth/);
  });

  test('an extension chooses the format of our lists, and leaves its paths alone', async () => {
    await http().get('/parties.csv').set(signed(town.zara)).expect(200).expect('content-type', /csv/);
    await http().get('/parties.json').accept('text/html').set(signed(town.zara)).expect('content-type', /json/);
    await http().get('/stock.csv').expect(200, 'a,b');
  });

  test('another origin’s preflight is answered for our routes only', async () => {
    const asking = { Origin: 'https://town.example', 'Access-Control-Request-Method': 'GET' };
    await http().options('/lots').set(asking).expect(204).expect('access-control-allow-origin', asking.Origin);
    await http().options('/orders').set(asking).expect(404);
  });

  test('a route that asks for a role is checked against the log', async () => {
    const mara = await town.member('Mara');
    await http()
      .get('/till')
      .set(signed(town.zara))
      .expect(200, { person: town.zara.id, member: true, roles: ['member', 'steward'], parties: [] });
    await http().get('/till?key=its-own').set(signed(town.zara)).expect(200);
    expect((await http().get('/till').set(signed(mara)).expect(403)).body.name).toBe('RoleRequired');
    await http().get('/window').set(signed(mara)).expect(200);
    await http().get('/window').expect(401).expect('www-authenticate', 'Bearer');
    await http().get('/window').set('Authorization', 'InProcess guess').expect(401);
  });

  test('controllers that inherit a route each keep their own rule', async () => {
    await http().get('/shelves').set(signed(town.zara)).expect(200);
    await http().get('/safes').set(signed(town.zara)).expect(403);
  });

  test('such a route is closed while the clock is in doubt, as ours are', async () => {
    const watch = host.app.get(ClockWatch);
    watch.resumeFrom({ at: Date.now() + 400 * 86_400_000 });
    try {
      await http().get('/till').set(signed(town.zara)).expect(503);
      await http().get('/').expect(200);
    } finally {
      watch.resumeFrom({ at: Date.now() });
    }
  });

  test('an alarm is taken while the clock is in doubt, also from the host’s own code', async () => {
    class RaiseAlarm extends Call {
      readonly route = 'POST /incidents';
    }
    const watch = host.app.get(ClockWatch);
    watch.resumeFrom({ at: Date.now() + 400 * 86_400_000 }, Date.now());
    try {
      await http()
        .post('/incidents')
        .set(signed(town.zara))
        .set('Idempotency-Key', 'fire')
        .send({ kind: 'heat' })
        .expect(200);
      await host.commands.execute(new RaiseAlarm({ kind: 'leak' }, { as: town.zara.id, key: 'leak' }));
      expect(host.log.head().time).toBeLessThan(Date.now() + 60_000);
    } finally {
      watch.resumeFrom({ at: Date.now() });
    }
  });

  test('its log has its own requests, and no address of ours, which may hold a secret', async () => {
    await http().get('/stock.csv?plain');
    await http().get('/calendars/top-secret');
    await http().get('/dashboard?wall&key=top-secret').accept('text/html');
    // As a mail scanner asks for a page, which matches no route.
    await http().get('/sign-in/top-secret');
    await http().head('/sign-in/top-secret');
    expect(requestLog).toContain('/stock.csv?plain');
    expect(requestLog).not.toContain('top-secret');
  });

  test('the OpenAPI document lists only our routes, and no clock that is not there', async () => {
    const { paths } = (await http().get('/openapi.json').expect(200)).body;
    expect(['/protocols', '/orders', '/till', '/clock'].filter((path) => path in paths)).toEqual(['/protocols']);
  });
});

describe('a host with a prefix, versions, compression, and a global guard, interceptor, pipe and filter', () => {
  @Injectable()
  class NeedsKey {
    canActivate = (context: ExecutionContext) =>
      isBiolithicRoute(context) || context.switchToHttp().getRequest().headers['shop-key'] === 'yes';
  }

  @Injectable()
  class Wraps {
    intercept = (context: ExecutionContext, next: CallHandler) =>
      isBiolithicRoute(context) ? next.handle() : next.handle().pipe(map((data) => ({ data })));
  }

  @Catch()
  class Teapot {
    catch = (_: unknown, host: ArgumentsHost) => host.switchToHttp().getResponse().code(418).send();
  }

  const directory = temporaryDirectory();
  let host: Host;

  beforeAll(async () => {
    host = await startHost(directory.path, {
      controllers: [Shop],
      providers: [
        { provide: APP_GUARD, useClass: NeedsKey },
        { provide: APP_INTERCEPTOR, useClass: Wraps },
      ],
      async setUp(app) {
        app.setGlobalPrefix('api', { exclude: ['health/live'] });
        app.enableVersioning({ type: VersioningType.URI, defaultVersion: '1' });
        app.useGlobalPipes(new ValidationPipe({ transform: true, whitelist: true, forbidNonWhitelisted: true }));
        app.useGlobalFilters(new Teapot());
        await app.register(compress);
      },
    });
  });

  afterAll(async () => {
    await host.app.close();
    directory.remove();
  });

  test('applies them to its own routes', async () => {
    await request(host.url).get('/api/v1').expect(418);
    await request(host.url).post('/api/v1/orders').type('json').send('{').expect(418);
    await request(host.url).get('/api/v1').set('Shop-Key', 'yes').expect(200, { data: 'Hello World!' });
  });

  test('leaves our paths, answers and refusals as they are', async () => {
    const town = await host.foundTown();
    const party = await town.party('external', 'Meridian');
    expect((await town.zara.reads(`/parties/${party}`)).body).toMatchObject({ name: 'Meridian' });
    await town.refuses('TokenRequired', town.anybody, 'POST /parties', {});
    await request(host.url).get('/health/live').expect(200, { live: true });
  });
});
