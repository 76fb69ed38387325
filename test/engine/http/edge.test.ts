// What the edge refuses and how it says so.
import { connect } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import request from 'supertest';
import { createLogger } from '#engine/http/opening';
import { openToyService, type ToyService } from './toy-service.ts';

let toy: ToyService;
let ada: { id: string; token: string };
let keeper: { id: string; token: string };

beforeAll(async () => {
  toy = await openToyService();
  ada = await toy.person('ada');
  keeper = await toy.person('kim', ['member', 'keeper']);
});
afterAll(() => toy.close());

let keys = 0;
const newKey = (): string => `key-${(keys += 1)}`;
const pin = (body: unknown, key = newKey()) =>
  request(toy.url)
    .post('/notes')
    .set('Authorization', `Bearer ${ada.token}`)
    .set('Idempotency-Key', key)
    .send(body as object);

const isProblem = (response: request.Response, status: number, name: string): void => {
  expect(response.body).toMatchObject({ type: `urn:biolithic:rejection:${name}`, status, name });
  expect(response.status).toBe(status);
  expect(response.headers['content-type']).toBe('application/problem+json; charset=utf-8');
  for (const member of ['title', 'detail', 'instance', 'rule'])
    expect(response.body[member]).toEqual(expect.any(String));
};

describe('a command', () => {
  test('is acknowledged with its events and position', async () => {
    const response = await pin({ text: 'welcome', frame: { width: 3 } });
    expect(response.status).toBe(200);
    const { position } = toy.log.head();
    expect(response.body).toEqual({
      commandId: expect.any(String),
      id: expect.any(String),
      position,
      stream: `note-${response.body.id}`,
      revision: 0,
      time: expect.any(String),
      events: [{ type: 'NotePinned', position, data: { note: response.body.id, text: 'welcome', by: ada.id } }],
    });
    expect(response.headers['biolithic-position']).toBe(String(position));
  });

  test('that is resent gets the same answer and runs once', async () => {
    const first = await pin({ text: 'once' }, 'the-same-key');
    const again = await pin({ text: 'once' }, '"the-same-key"');
    expect(again.body).toEqual(first.body);
    isProblem(await pin({ text: 'other' }, 'the-same-key'), 422, 'IdempotencyKeyReused');
  });

  test('needs an Idempotency-Key', async () => {
    const response = await request(toy.url)
      .post('/notes')
      .set('Authorization', `Bearer ${ada.token}`)
      .send({ text: 'no key' });
    isProblem(response, 400, 'IdempotencyKeyRequired');
    isProblem(await pin({ text: 'x' }, 'two words'), 400, 'InvalidIdempotencyKey');
    isProblem(await pin({ text: 'x' }, 'k'.repeat(256)), 400, 'InvalidIdempotencyKey');
  });

  test('that a rule refuses is answered with the rejection’s name and rule', async () => {
    const response = await pin({ text: 'rude' });
    isProblem(response, 422, 'ToyRudeNote');
    expect(response.body).toMatchObject({
      title: 'Toy rude note',
      detail: 'the note is rude',
      rule: 'Notes are kind.',
      details: { text: 'rude' },
    });
  });

  test.each([
    ['*', 200],
    ['W/"NOW"', 200],
    ['"NOW-gzip"', 200],
    ['"1", W/"NOW", "2"', 200],
    ['"other", "NOW"', 200],
    ['W/"1"', 412],
    ['"0", "1"', 412],
    ['NOW', 400],
    [',', 400],
  ])('with If-Match: %s is answered %i', async (tags, status) => {
    const { body } = await pin({ text: 'to be hidden' });
    const headers = {
      Authorization: `Bearer ${ada.token}`,
      'Idempotency-Key': newKey(),
      'If-Match': tags.replace('NOW', body.position),
    };
    expect((await request(toy.url).post(`/notes/${body.id}/hide`).set(headers).send({})).status).toBe(status);
  });

  test('with If-Match is refused when something has happened since', async () => {
    const { body } = await pin({ text: 'to be hidden' });
    const hide = (ifMatch: string) =>
      request(toy.url)
        .post(`/notes/${body.id}/hide`)
        .set('Authorization', `Bearer ${ada.token}`)
        .set('Idempotency-Key', newKey())
        .set('If-Match', ifMatch)
        .send({});
    isProblem(await hide(`"${body.position - 1}"`), 412, 'StreamChanged');
    isProblem(await hide('yesterday'), 400, 'InvalidPrecondition');
    expect((await hide(`"${body.position}"`)).status).toBe(200);
    isProblem(await hide(`"${toy.log.head().position}"`), 409, 'ToyNoteHidden');
  });

  test('without properties accepts only an empty body or no body', async () => {
    const clear = () =>
      request(toy.url)
        .post('/notes/clear')
        .set('Authorization', `Bearer ${ada.token}`)
        .set('Idempotency-Key', newKey());
    expect((await clear()).status).toBe(200);
    expect((await clear().send({})).status).toBe(200);
    isProblem(await clear().send({ all: true }), 400, 'MalformedRequest');
  });

  test('that hits a bug is a 500 without the error message', async () => {
    const response = await pin({ text: 'break-it' });
    isProblem(response, 500, 'InternalError');
    expect(response.text).not.toContain('a bug');
  });
});

describe('a body', () => {
  test.each<[string, unknown, string]>([
    ['with an unknown property', { text: 'x', colour: 'red' }, 'colour'],
    ['with an unknown property inside', { text: 'x', frame: { width: 1, height: 2 } }, 'frame.height'],
    ['without a required property', {}, 'text'],
    ['of the wrong type', { text: 7 }, 'text'],
    ['with a text too long', { text: 'x'.repeat(2_001) }, 'text'],
    ['with null inside', { text: 'x', frame: { width: null } }, 'frame.width'],
  ])('%s is malformed, and the property is named', async (_, body, property) => {
    const response = await pin(body);
    isProblem(response, 400, 'MalformedRequest');
    expect(response.body.details.problems.map((one: { property: string }) => one.property)).toContain(property);
  });

  test('has each fault reported once', async () => {
    const problems = async (body: object): Promise<unknown> => (await pin(body)).body.details.problems;
    expect(await problems({})).toEqual([{ property: 'text', problem: 'text is missing', code: 'missing' }]);
    expect(await problems({ text: 7 })).toEqual([
      { property: 'text', problem: 'text must be a string', code: 'isString' },
    ]);
    expect(await problems({ text: 'x', frame: [{ width: 1 }] })).toEqual([
      { property: 'frame', problem: 'frame must be an object', code: 'isObject' },
    ]);
    expect(await problems({ text: 'x', frame: { width: 'wide' } })).toEqual([
      { property: 'frame.width', problem: 'width must be an integer number', code: 'isInt' },
    ]);
  });

  test('may not repeat a path parameter', async () => {
    const id = '0'.repeat(8) + '-0000-4000-8000-' + '0'.repeat(12);
    const response = await request(toy.url)
      .post(`/notes/${id}/hide`)
      .set('Authorization', `Bearer ${ada.token}`)
      .set('Idempotency-Key', newKey())
      .send({ note: id });
    isProblem(response, 400, 'MalformedRequest');
    expect(response.body.details.problems).toEqual([
      { property: 'note', problem: 'note is already in the path, so leave it out of the body' },
    ]);
  });

  const raw = (body: string | Buffer, type = 'application/json') =>
    request(toy.url)
      .post('/notes')
      .set('Authorization', `Bearer ${ada.token}`)
      .set('Idempotency-Key', newKey())
      .set('Content-Type', type)
      .send(body as string);

  test.each<[string, string | Buffer, number, string]>([
    ['that is no JSON', '{"text":', 400, 'NotJson'],
    ['with a prototype', '{"text":"x","__proto__":{"admin":true}}', 400, 'NotJson'],
    ['with a constructor', '{"text":"x","constructor":{"prototype":{"admin":true}}}', 400, 'NotJson'],
    ['with a number beyond all bounds', '{"text":"x","frame":{"width":1e999}}', 400, 'NotJson'],
    ['with half a character', '{"text":"\\ud800"}', 400, 'NotJson'],
    ['with NUL', '{"text":"\\u0000"}', 400, 'NotJson'],
    ['nested a hundred thousand deep', `${'['.repeat(25_000)}${']'.repeat(25_000)}`, 400, 'NestedTooDeeply'],
    ['that is a list', '[1]', 400, 'MalformedRequest'],
    ['that is a text', '"x"', 400, 'MalformedRequest'],
    ['that is null', 'null', 400, 'MalformedRequest'],
    ['that is empty', '', 400, 'MalformedRequest'],
    ['that is too large', `{"text":"${'x'.repeat(65 * 1024)}"}`, 413, 'TooLarge'],
  ])('%s is refused', async (_, body, status, name) => {
    isProblem(await raw(body), status, name);
  });

  test('with a comma too many is told where the JSON breaks', async () => {
    expect((await raw('{\n  "text": "x",\n}')).body).toMatchObject({
      name: 'NotJson',
      details: { line: 3, column: 1 },
    });
  });

  test('of another media type or in invalid UTF-8 is refused', async () => {
    isProblem(await raw('text=x', 'application/x-www-form-urlencoded'), 415, 'UnsupportedMediaType');
    isProblem(await raw('x', 'text/plain'), 415, 'UnsupportedMediaType');
    const response = await fetch(`${toy.url}/notes`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${ada.token}`,
        'idempotency-key': newKey(),
        'content-type': 'application/json',
      },
      body: Buffer.from([0x7b, 0x22, 0xff, 0x22, 0x3a, 0x31, 0x7d]),
    });
    expect(await response.json()).toMatchObject({ name: 'NotJson' });
  });
});

describe('a route', () => {
  test('that does not exist is reported as such, and so is a wrong method', async () => {
    isProblem(await request(toy.url).get('/nowhere'), 404, 'NoSuchRoute');
    const wrong = await request(toy.url).delete('/notes');
    isProblem(wrong, 405, 'MethodNotAllowed');
    expect(wrong.headers['allow']).toContain('POST');
    isProblem(await request(toy.url).get('/%zz'), 400, 'MalformedRequest');
    isProblem(await request(toy.url).get(`/notes/${'n'.repeat(300)}`), 400, 'MalformedRequest');
  });

  test('that grants nothing is open to nobody', async () => {
    const response = await request(toy.url)
      .get('/notes/forgotten/route')
      .set('Authorization', `Bearer ${keeper.token}`);
    isProblem(response, 403, 'RefusedToAll');
  });

  test('for a role is open to its current holders', async () => {
    const hang = (token: string) =>
      request(toy.url)
        .post('/notes/pictures')
        .set('Authorization', `Bearer ${token}`)
        .set('Content-Type', 'image/PNG; x=1')
        .send(Buffer.alloc(70_000));
    isProblem(await hang(ada.token), 403, 'RoleRequired');
    expect((await hang(keeper.token)).body).toEqual({ mediaType: 'image/png', size: 70_000 });
  });

  test('lets only a party’s representative act for it', async () => {
    const response = await pin({ text: 'x' }).set('Biolithic-On-Behalf-Of', 'a0000000-0000-4000-8000-000000000000');
    isProblem(response, 403, 'NotRepresentative');
  });
});

describe('a read', () => {
  test('carries its position as ETag, and is not sent again', async () => {
    const first = await request(toy.url).get('/notes');
    const position = toy.log.head().position;
    expect(first.headers).toMatchObject({
      etag: `"${position}"`,
      'biolithic-position': String(position),
      vary: 'accept, authorization, cookie, user-agent',
    });
    const again = await request(toy.url).get('/notes').set('If-None-Match', `"1", W/"${position}"`);
    expect([again.status, again.text]).toEqual([304, '']);
    expect((await request(toy.url).get('/notes').set('If-None-Match', '"1"')).status).toBe(200);
  });

  test('of the past must name a position or instant that has been reached', async () => {
    expect((await request(toy.url).get('/notes?asOf=1')).headers['biolithic-position']).toBe('1');
    expect((await request(toy.url).get('/notes?asOf=2001-01-01T00:00:00Z')).headers['biolithic-position']).toBe('0');
    isProblem(await request(toy.url).get('/notes?asOf=yesterday'), 400, 'InvalidAsOf');
    isProblem(await request(toy.url).get('/notes?asOf=2001-13-01T00:00:00Z'), 400, 'InvalidAsOf');
    isProblem(await request(toy.url).get('/notes?asOf=1&asOf=2'), 400, 'InvalidAsOf');
    isProblem(await request(toy.url).get('/notes?asOf=2999-01-01T00:00:00Z'), 422, 'InstantInFuture');
    isProblem(await request(toy.url).get('/notes?waitFor=-1'), 400, 'InvalidWaitFor');
  });

  test('refuses unknown query parameters', async () => {
    isProblem(await request(toy.url).get('/notes?limit=0'), 400, 'MalformedRequest');
    isProblem(await request(toy.url).get('/notes?limit=many'), 400, 'MalformedRequest');
    isProblem(await request(toy.url).get('/notes?colour=red'), 400, 'MalformedRequest');
    isProblem(await request(toy.url).get('/notes?__proto__=a&__proto__=b'), 400, 'MalformedRequest');
    isProblem(
      await request(toy.url).get('/notes/x?colour=red').set('Authorization', `Bearer ${ada.token}`),
      400,
      'MalformedRequest',
    );
    expect((await request(toy.url).get('/notes?limit=7&by=ada')).body.filter).toEqual({ limit: 7, by: 'ada' });
  });
});

describe('the HTTP endpoints', () => {
  test('answer invalid HTTP with a problem and close the connection', async () => {
    const answer = await new Promise<string>((done, fail) => {
      const { port } = new URL(toy.url);
      let text = '';
      const socket = connect(Number(port), '127.0.0.1', () => socket.write('NONSENSE\r\n\r\n'));
      socket
        .on('data', (bytes) => (text += bytes.toString()))
        .on('end', () => done(text))
        .on('error', fail);
    });
    expect(answer).toMatch(/^HTTP\/1\.1 400 /);
    expect(answer).toContain('urn:biolithic:rejection:MalformedRequest');
  });

  test('report liveness, readiness and metrics', async () => {
    expect((await request(toy.url).get('/health/live')).body).toEqual({ live: true });
    expect((await request(toy.url).get('/health/ready')).body.ready).toBe(true);
    await pin({ text: 'rude' });
    const metrics = await request(toy.url).get('/metrics');
    expect(metrics.text).toContain('biolithic_command_seconds_bucket');
    expect(metrics.text).toMatch(/biolithic_rejections_total\{name="ToyRudeNote"\} [1-9]/);
    expect(metrics.text).not.toContain(ada.id);
  });

  test('send security headers for browsers', async () => {
    const { headers } = await request(toy.url).get('/health/live').set('origin', 'https://town.example');
    expect(headers['access-control-allow-origin']).toBeUndefined();
    expect(headers).toMatchObject({
      'content-security-policy': "default-src 'none';frame-ancestors 'none'",
      'x-content-type-options': 'nosniff',
    });
    expect(headers['x-powered-by']).toBeUndefined();
  });

  test('block a client for a second after too many requests', async () => {
    const busy = await openToyService({ rateLimit: 1 });
    try {
      const answers = await Promise.all(Array.from({ length: 12 }, () => request(busy.url).get('/health/live')));
      expect(answers.filter(({ status }) => status === 200)).toHaveLength(10);
      const refused = answers.find(({ status }) => status !== 200) as request.Response;
      isProblem(refused, 429, 'TooManyRequests');
      expect(refused.headers['retry-after']).toBe('1');
    } finally {
      await busy.close();
    }
  });

  test('tell a wall that was turned away to try again by itself', async () => {
    const busy = await openToyService({ rateLimit: 1 });
    const askUntilRefused = async (path: string): Promise<request.Response> => {
      const answer = await request(busy.url).get(path).set('accept', 'text/html');
      return answer.status === 429 ? answer : askUntilRefused(path);
    };
    try {
      expect((await askUntilRefused('/notes/x?wall&key=k')).headers['refresh']).toBe('30');
      expect((await askUntilRefused('/notes/x?wallet')).headers['refresh']).toBeUndefined();
    } finally {
      await busy.close();
    }
  });

  test('stay open to a client with a token, whatever others do from the same address', async () => {
    const busy = await openToyService({ rateLimit: 1 });
    const knocks = async (token?: string): Promise<number> =>
      (
        await request(busy.url)
          .get('/notes/x')
          .set(token === undefined ? {} : { Authorization: `Bearer ${token}` })
      ).status;
    const untilTooOften = async (token?: string): Promise<void> => {
      while ((await knocks(token)) !== 429);
    };
    try {
      const known = await busy.person('known');
      const newcomer = await busy.person('newcomer');
      expect(await knocks(known.token)).toBe(200);
      await untilTooOften();
      expect([await knocks(known.token), await knocks(newcomer.token)]).toEqual([200, 200]);
      await untilTooOften('not.a.token');
      expect([await knocks(known.token), await knocks(newcomer.token)]).toEqual([200, 200]);
    } finally {
      await busy.close();
    }
  });
});

test('the service log records requests by route, without the caller, body or token', async () => {
  const lines: string[] = [];
  const told = await openToyService({
    logger: createLogger('debug', { write: (line: string) => void lines.push(line) }),
  });
  try {
    const { id, token } = await told.person('nadia');
    const send = (text: string) =>
      request(told.url)
        .post('/notes')
        .set('Authorization', `Bearer ${token}`)
        .set('Idempotency-Key', `a-secret-key-${text.length}`)
        .send({ text });
    await send('a private matter');
    await send('break-it');
    await request(told.url).get('/notes?by=nadia').set('Authorization', `Bearer ${token}`);
    const text = lines.join('');
    expect(text).toContain('"method":"POST","route":"/notes","status":200');
    expect(text).toContain('"msg":"request failed"');
    for (const secret of [id, token, 'nadia', 'private', 'a-secret-key', 'break-it'])
      expect(text).not.toContain(secret);
  } finally {
    await told.close();
  }
});
