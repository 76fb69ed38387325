// An operator who forgets --trust-proxy, or names the wrong address, is told.
import { expect, test } from '@jest/globals';
import { createLogger } from '#engine/http/opening';
import { startTestService } from '../../support/service.ts';

test.each([
  ['no proxy', [], 1],
  ['another proxy', ['--trust-proxy', '10.0.0.1'], 1],
  ['that proxy', ['--trust-proxy', '127.0.0.1'], 0],
])('forwarded requests, to a service that trusts %s (%j), give %i warnings', async (_, argv, count) => {
  const lines: string[] = [];
  const here = await startTestService({
    argv,
    logger: createLogger('warn', { write: (line) => void lines.push(line) }),
  });
  for (const path of ['live', 'ready'])
    await fetch(`${here.url}/health/${path}`, { headers: { 'x-forwarded-for': '192.0.2.7' } });
  await here.close();
  expect(lines.filter((line) => line.includes('--trust-proxy'))).toHaveLength(count);
});
