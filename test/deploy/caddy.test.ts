// What visitors get from Caddy, set up as in the manual, while the service is there and while it is not.
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import request from 'supertest';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { until } from '../support/until.ts';

const SITE = fileURLToPath(new URL('../../deploy/site.caddy', import.meta.url));
const withCaddy = spawnSync('caddy', ['version']).status === 0 ? describe : describe.skip;

withCaddy('behind Caddy', () => {
  let files: TemporaryDirectory;
  let caddy: ChildProcess;
  let service: Server;
  /** Sockets in a directory of the test's own, so that no port can be taken meanwhile. */
  const socket = (name: string): string => join(files.path, name);
  const visitor = () => request(`http+unix://${encodeURIComponent(socket('caddy'))}`);

  beforeAll(async () => {
    files = temporaryDirectory();
    service = createServer(({ url }, answer) => answer.writeHead(url === '/' ? 200 : 503).end('from the service'));
    await once(service.listen(socket('service')), 'listening');
    const site = [`bind unix/${socket('caddy')}`, `import ${SITE}`, `reverse_proxy unix/${socket('service')}`];
    writeFileSync(socket('Caddyfile'), ['{', 'admin off', '}', 'http:// {', ...site, '}'].join('\n'));
    const env = { PATH: process.env['PATH'], HOME: files.path };
    caddy = spawn('caddy', ['run', '--config', socket('Caddyfile')], { env });
    let said = '';
    caddy.stderr?.on('data', (text) => (said += text));
    await until(() => said.includes('serving initial configuration') || caddy.exitCode !== null, 'Caddy');
    if (caddy.exitCode !== null) throw new Error(said);
  });
  afterAll(async () => {
    service.close();
    if (caddy.kill()) await once(caddy, 'exit');
    files.remove();
  });

  test('the service’s answers pass unchanged, but not its metrics', async () => {
    expect(await visitor().get('/')).toMatchObject({ status: 200, text: 'from the service' });
    expect(await visitor().get('/health/ready')).toMatchObject({ status: 503, text: 'from the service' });
    expect(await visitor().get('/metrics')).toMatchObject({ status: 404 });
  });

  describe('while the service is away', () => {
    beforeAll(() => once(service.close(), 'close'));

    test('a page says "Back shortly" and reloads itself, and programs are told to retry', async () => {
      const { status, headers, text } = await visitor().get('/proposals');
      expect([status, headers['retry-after'], headers['cache-control']]).toEqual([503, '5', 'no-store']);
      expect(text).toMatch(/<h1>Back shortly.*location\.reload\(\).*http-equiv="refresh"/s);
    });

    test('somebody who sends a form is told to send it again, and is not led away', async () => {
      const { status, text } = await visitor().post('/proposals/new').type('form').send({ title: 'Copper' });
      expect([status, text.includes('send it again'), /<script|refresh/.test(text)]).toEqual([503, true, false]);
    });
  });
});
