// What downloads may cost: how many there are at once, and how much of a zip is made before anybody reads it.
import { EventEmitter } from 'node:events';
import type { ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import { setImmediate as turn, setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from '@jest/globals';
import { streamSignedZip } from '#chronicle/documentaries/bundle';
import { Downloads } from '#chronicle/documentaries/pages/downloads.ts';
import { until } from '../../support/until.ts';

class Response extends EventEmitter {
  destroyed = false;
  stall = (): void => {};

  setTimeout(_: number, then: () => void): void {
    this.stall = then;
  }

  destroy(): void {
    this.destroyed = true;
    this.emit('close');
  }
}

function admitting() {
  const downloads = new Downloads();
  return (address: string, response = new Response(), prepare = () => Promise.resolve('files')) =>
    downloads.prepareInSlot(address, response as unknown as ServerResponse, prepare);
}

const BUSY = { name: 'TooManyDownloads' };

test('one address gets four downloads at once, and the overall limit is sixteen', async () => {
  const admit = admitting();
  for (let n = 0; n < 4; n++) await admit('school');
  await expect(admit('school')).rejects.toMatchObject(BUSY);
  for (let n = 4; n < 16; n++) await admit(`home ${n}`);
  await expect(admit('latecomer')).rejects.toMatchObject(BUSY);
});

test('a download that stalls gives up its place', async () => {
  const [admit, slow] = [admitting(), new Response()];
  for (const response of [slow, undefined, undefined, undefined]) await admit('school', response);
  slow.stall();
  await turn();
  expect(await admit('school')).toBe('files');
});

test('downloads are prepared one at a time, skipping clients that have left and continuing after a failure', async () => {
  const [admit, impatient, first] = [admitting(), new Response(), Promise.withResolvers<string>()];
  const prepared: string[] = [];
  const prepare = (name: string) => () => Promise.resolve(name).finally(() => prepared.push(name));
  const all = Promise.allSettled([
    admit('a', undefined, () => first.promise),
    admit('b', impatient, prepare('b')),
    admit('c', undefined, prepare('c')),
  ]);
  await turn();
  expect(prepared).toEqual([]);
  impatient.destroy();
  first.reject(new Error('no'));
  expect(await all).toMatchObject([{ status: 'rejected' }, { value: undefined }, { value: 'c' }]);
  expect(prepared).toEqual(['c']);
});

test('a film is read no faster than its zip, and is closed when the download breaks off', async () => {
  const MEBIBYTE = Buffer.alloc(2 ** 20);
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
  expect(film.read).toBeLessThan(3);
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
