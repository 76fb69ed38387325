// A view that nobody registered stops the start. Otherwise each route that reads it would answer 500.
import { readdirSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { begin } from './biolithic.ts';

let data: TemporaryDirectory;
beforeEach(() => void (data = temporaryDirectory()));
afterEach(() => data.remove());

/** Stands in for a feature's file that defines a view. Node loads it before the service. */
const FORGETFUL_MODULE = `
  import { view } from '${new URL('../../dist/engine/runtime/index.js', import.meta.url).href}';
  view()({ name: 'beehives', version: 1, tables: {}, project: {} });
`;
const env = { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(FORGETFUL_MODULE)}` };

test.each(['start', 'start --trial', 'start --example'])(
  '%s names an unregistered view, and stops before it writes anything',
  async (command) => {
    const service = begin([...command.split(' '), '--data', data.path, '--port', '0'], { env });
    // If it starts after all, fail instead of waiting forever.
    service.seen(/http:/).then(service.kill, () => {});
    expect(await service.ended).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringMatching(/^biolithic: the view beehives is not registered\. Add it to .*registry\.ts\.\n$/),
    });
    expect(readdirSync(data.path)).toEqual([]);
  },
);
