// The release's number is the same wherever it is shown.
import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { biolithic } from '../cli/biolithic.ts';
import { call } from '../support/requests.ts';
import { startTestService } from '../support/service.ts';

const { version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));

test('--version and the health report give the version of the package', async () => {
  expect(await biolithic('--version')).toMatchObject({ code: 0, stdout: `${version}\n` });
  const service = await startTestService();
  expect((await call(service.url, 'GET', '/health/ready').finally(() => service.close())).body).toMatchObject({
    version,
  });
});
