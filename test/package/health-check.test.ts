// The container's health check.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@jest/globals';

const SCRIPT = fileURLToPath(new URL('../../scripts/health-check.mjs', import.meta.url));

test.each([
  ['variable', 200, 0],
  ['flag', 200, 0],
  ['variable', 503, 1],
])('queries the port that a %s names, and on %i exits with %i', async (by, status, code) => {
  await using server = createServer(({ url }, response) =>
    response.writeHead(url === '/health/ready' ? status : 404).end(),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const port = String((server.address() as AddressInfo).port);
  const [flags, env] = by === 'flag' ? [['--port', port], {}] : [[], { BIOLITHIC_PORT: port }];
  const check = spawn(process.execPath, [SCRIPT, 'node', 'cli.js', 'start', ...flags], { env });
  expect(await once(check, 'close')).toEqual([code, null]);
});
