// An export reads a list page by page, on a server whose list goes on for as long as each test says.
import { Readable } from 'node:stream';
import { afterEach, expect, test } from '@jest/globals';
import Fastify, { type FastifyInstance } from 'fastify';
import { fetchWholeList } from '#engine/http/responses/whole-list.ts';
import { answer, DownloadQueue } from '#http';
import type { Rejection } from '#kernel';

let server: FastifyInstance;
afterEach(() => server.close());

/**
 * @param pageAt gives the number of rows on a later page, and whether it is the last. The first page has one row.
 * @returns `outcome` is the export's number of rows, or the name of its refusal
 */
async function serveList(pageAt: (page: number, url: string) => readonly [rows: number, isLast: boolean]) {
  const { promise: outcome, resolve } = Promise.withResolvers<number | string>();
  server = Fastify({ forceCloseConnections: true });
  server.get('/other', () => 'answered');
  server.get('/list', async (request, reply) => {
    const page = Number(request.query['cursor'] ?? 0);
    if (page > 0) {
      const [rows, isLast] = pageAt(page, url);
      return { rows: Array.from({ length: rows }, () => ({})), ...(!isLast && { next: String(page + 1) }) };
    }
    const counted = new DownloadQueue(1).make('ada', reply.raw, async (download) => {
      const pages = await fetchWholeList(request, answer(1, { rows: [{}], next: '1' }), download);
      return (await Readable.from(pages ?? []).toArray()).flat().length;
    });
    resolve(await counted.catch(({ name }: Rejection) => name));
    return 'done';
  });
  const url = await server.listen({ host: '127.0.0.1', port: 0 });
  return { url, outcome };
}

test('another request is answered between the pages of an export', async () => {
  let isAnswered = false;
  // The list ends only after the other request, which is sent once the export has begun.
  const { url, outcome } = await serveList((page, origin) => {
    if (page === 1) void fetch(`${origin}/other`).then(() => (isAnswered = true));
    return [5, isAnswered];
  });
  await fetch(`${url}/list`);
  expect(await outcome).toEqual(expect.any(Number));
});

test('an export stops when its reader goes away', async () => {
  const leaving = new AbortController();
  const { url, outcome } = await serveList(() => {
    leaving.abort();
    return [5, false];
  });
  await expect(fetch(`${url}/list`, { signal: leaving.signal })).rejects.toThrow();
  expect(await outcome).toBe('DownloadAbandoned');
});

test.each([
  [100_000, 100_000],
  [100_001, 'TooManyRows'],
])('a list of %i rows ends in %s', async (length, expected) => {
  const { url, outcome } = await serveList(() => [length - 1, true]);
  await fetch(`${url}/list`);
  expect(await outcome).toBe(expected);
});
