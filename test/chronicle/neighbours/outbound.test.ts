// The one request to other services: where it may go, and what it puts up with.
import { Agent as HttpAgent } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import type { LookupFunction } from 'node:net';
import { afterAll, beforeAll, describe, expect, jest, test } from '@jest/globals';
import { readConfig } from '#app/config.ts';
import { Outbound, parseWebAddress, type OutboundSettings } from '#outbound';
import { openOtherTown, type Manner, type OtherTown } from './other-town.ts';

const refusalOf = (asked: Promise<unknown>) => asked.then(String, ({ name }: Error) => name);

describe('an address', () => {
  /** No socket is made: the request ends where it would connect. Every name leads to `leadsTo`. */
  async function tried(address: string, leadsTo: string, settings: Partial<OutboundSettings> = {}) {
    const lookup: LookupFunction = (_host, _options, answer) =>
      answer(null, [{ address: leadsTo, family: leadsTo.includes(':') ? 6 : 4 }]);
    let wouldConnect = false;
    const standIn: HttpAgent['createConnection'] = (options, fail) => {
      const end = (error: Error | null) => {
        wouldConnect = error === null;
        fail?.(error ?? new Error('this test connects nowhere'), undefined as never);
      };
      if (options.lookup) options.lookup(options.host ?? '', { all: true }, end);
      else end(null);
      return undefined;
    };
    for (const { prototype } of [HttpAgent, HttpsAgent])
      jest.spyOn(prototype, 'createConnection').mockImplementation(standIn);
    const refusal = await refusalOf(new Outbound({ permitted: [], lookup, ...settings }).get(address));
    jest.restoreAllMocks();
    return wouldConnect ? 'would connect' : refusal;
  }

  const PUBLIC = '93.184.215.14';

  test('is read if it is public and has HTTPS', async () => {
    expect(await tried('quay.example', PUBLIC)).toBe('would connect');
    expect(await tried('http://quay.example', PUBLIC)).toBe('AddressNotPublic');
  });

  test.each(['127.0.0.1', '10.1.2.3', '192.168.1.1', '::1', 'fd00::1', '::ffff:10.0.0.1'])(
    'is refused if its name resolves to %s',
    async (address) => expect(await tried('https://quay.example', address)).toBe('AddressNotPublic'),
  );

  test.each(['https://10.1.2.3', 'http://10.1.2.3', 'https://[::1]', 'https://2130706433', 'https://0x7f.1'])(
    'is refused if it is %s',
    async (address) => expect(await tried(address, PUBLIC)).toBe('AddressNotPublic'),
  );

  test('may be private only if the operator has listed it', async () => {
    const { privateNeighbours: permitted = [] } = readConfig(['--private-neighbours', '10.1.2.3, fd00::1'], {});
    expect(await tried('https://quay.lan', '10.1.2.3', { permitted })).toBe('would connect');
    expect(await tried('http://[fd00::1]:2147', PUBLIC, { permitted })).toBe('would connect');
    expect(await tried('https://quay.lan', '10.1.2.4', { permitted })).toBe('AddressNotPublic');
    expect(await tried('http://10.1.2.4', PUBLIC, { permitted })).toBe('AddressNotPublic');
    expect(() => readConfig(['--private-neighbours', 'quay.lan'], {})).toThrow('must be IP addresses');
  });

  test('is never read by the example', async () => {
    expect(await tried('quay.example', PUBLIC, { contactsNobody: true })).toBe('ExampleContactsNobody');
  });

  test.each(['', 'North Quay', 'file:///notes', 'javascript:alert(1)', 'https://zara:secret@quay.example'])(
    'cannot be “%s”',
    (typed) => expect(() => parseWebAddress(typed)).toThrow('this is not a web address'),
  );
});

describe('a site', () => {
  let other: OtherTown;
  beforeAll(async () => void (other = await openOtherTown()));
  afterAll(() => other.close());

  function asked(manner: Manner, outbound = new Outbound({ permitted: ['127.0.0.1'] })) {
    other.manners.set('/odd', manner);
    return refusalOf(outbound.getJson(`${other.url}/odd`));
  }

  test.each<[string, Manner, string]>([
    ['redirects', (response) => response.writeHead(302, { location: '/bulletin' }).end(), 'SiteRedirects'],
    ['sends too much', (response) => response.write(Buffer.alloc(600 * 1024)), 'SiteSentTooMuch'],
    ['sends a page', (response) => response.end('<html>'), 'SiteNotUnderstood'],
    ['has no such path', (response) => response.writeHead(404).end('{}'), 'SiteNotUnderstood'],
    ['is down behind its proxy', (response) => response.writeHead(502).end(), 'SiteNotReached'],
    ['hangs up', (response) => response.destroy(), 'SiteNotReached'],
    ['breaks off', (response) => response.write('12', () => response.destroy()), 'SiteNotReached'],
  ])('that %s is refused', async (_, manner, refusal) => {
    expect(await asked(manner)).toBe(refusal);
    expect(other.asked).not.toContain('/bulletin');
  });

  test.each<[string, Manner]>([
    ['never answers', () => {}],
    ['never finishes', (response) => response.write('12')],
  ])('that %s times out', async (_, manner) => {
    expect(await asked(manner, new Outbound({ permitted: ['127.0.0.1'], patience: 50 }))).toBe('SiteNotReached');
  });

  test('does not delay shutdown', async () => {
    const outbound = new Outbound({ permitted: ['127.0.0.1'], patience: 3_600_000 });
    expect(await asked(() => outbound.close(), outbound)).toBe('SiteNotReached');
  });
});
