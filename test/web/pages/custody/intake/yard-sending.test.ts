// Which answers settle an entry in the keeper's phone, and which make it try again.
import { mock } from 'node:test';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { sendEntry } from '#web/pages/custody/intake/browser/api-client.ts';
import type { Entry } from '#web/pages/custody/intake/screens';
import { intake } from '#web/pages/custody/intake/texts.ts';

const entry = { key: 'first', keeper: 'kim', at: 0, draft: { kind: 'intake', body: {} } } as Entry;
const words = { ...intake, locale: 'en-GB' };
const realFetch = globalThis.fetch;
const answers = (status: number) => (globalThis.fetch = () => Promise.resolve(new Response(null, { status })));

// A request's time limit would keep the process alive for minutes.
beforeEach(() => mock.timers.enable({ apis: ['setTimeout'] }));
afterEach(() => {
  mock.timers.reset();
  globalThis.fetch = realFetch;
});

test.each([403, 404, 409])(
  'an entry or photo answered with %i is refused, and does not wait for a network',
  async (status) => {
    answers(status);
    for (const sent of [entry, { ...entry, photo: new Blob(['photo']) }]) {
      expect(await sendEntry(sent, words)).toEqual({
        state: 'refused',
        why: expect.stringContaining(`HTTP ${status}`),
      });
    }
  },
);

test.each([401, 429, 503])('an entry answered with %i stays unsettled', async (status) => {
  answers(status);
  await expect(sendEntry(entry, words)).rejects.toThrow(String(status));
});
