// How much of a zip is made before anybody reads it.
import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from '@jest/globals';
import { streamSignedZip } from '#chronicle/documentaries/bundle';
import { until } from '../../support/until.ts';

test('a film is read no faster than its zip, and is closed when the download breaks off', async () => {
  /** Like a film, it cannot be compressed. */
  const MEBIBYTE = randomBytes(1024 * 1024);
  const film = { read: 0, isClosed: false };
  function* content() {
    try {
      for (; film.read < 1_000; film.read++) yield MEBIBYTE;
    } finally {
      film.isClosed = true;
    }
  }
  const zip = Readable.from(streamSignedZip([{ path: 'film.mp4', content }], String), { objectMode: false });
  zip.read(0);
  await until(() => zip.readableLength >= zip.readableHighWaterMark);
  await sleep(100);
  expect(film.read).toBeLessThan(10);
  zip.destroy();
  await until(() => film.isClosed);
});

test('a missing file aborts the zip before anything is signed', async () => {
  const signed: string[] = [];
  async function* content() {
    yield await Promise.reject<Buffer>(new Error('withdrawn'));
  }
  const zip = streamSignedZip([{ path: 'picture.jpg', content }], (text) => String(signed.push(text)));
  await expect(Readable.from(zip).toArray()).rejects.toThrow('withdrawn');
  expect(signed).toEqual([]);
});
