// What pages of people are made of, without a service.
import { expect, test } from '@jest/globals';
import { after } from '#kernel';
import { describeDevice } from '#web/pages/community/people/device.ts';
import { languageOptions, cityOfTimeZone, timeZoneOptions } from '#web/kit/locales.ts';
import { votingRightsStartAt } from '#web/pages/community/people/joining.ts';
import { listOwnDevices } from '#web/pages/personal/my-page/my-page-data.ts';
import { isLocalOrigin, shareableOriginOf } from '#web/pages/community/people/shareable-origin.ts';
import { NOON } from '../../../../support/given.ts';

test.each([
  [
    'Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.5 Mobile/15E148 Safari/604.1',
    'Safari · iPhone',
  ],
  [
    'Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36 Edg/140.0.0.0',
    'Edge · Windows',
  ],
  [
    'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Mobile Safari/537.36',
    'Chrome · Android',
  ],
  ['curl/8.5.0', undefined],
])('a browser’s display name is derived from the user agent %s', (userAgent, name) =>
  expect(describeDevice(userAgent)).toBe(name),
);

test('shared links use an address at which others can reach the service', () => {
  expect(shareableOriginOf('http://192.168.1.5:2147', { url: 'http://0.0.0.0:2147' })).toBe('http://192.168.1.5:2147');
  expect(shareableOriginOf('http://127.0.0.1:2147', { url: 'https://commons.example' })).toBe(
    'https://commons.example',
  );
  expect(
    [
      'http://127.0.0.1:2147',
      'http://localhost',
      'http://[::1]:2147',
      'https://commons.example',
      'http://192.168.1.5',
    ].map(isLocalOrigin),
  ).toEqual([true, true, true, false, false]);
});

test('founders choose from languages listed by their native names, and from every time zone', () => {
  expect(languageOptions()).toEqual(
    expect.arrayContaining([
      ['de', 'Deutsch'],
      ['pt', 'Português'],
      ['pt-BR', 'Português (Brasil)'],
    ]),
  );
  expect(timeZoneOptions('Etc/Here').map(([zone]) => zone)).toEqual(
    expect.arrayContaining(['Etc/Here', 'UTC', 'Europe/Lisbon']),
  );
  expect(cityOfTimeZone('America/Port_of_Spain')).toBe('Port of Spain');
  expect(cityOfTimeZone('America/Sao_Paulo')).toBe('São Paulo');
});

test('a newly admitted member can vote once the charter’s waiting period is over', () => {
  expect(votingRightsStartAt(NOON, {})).toBeUndefined();
  expect(votingRightsStartAt(NOON, { days: 7 })).toBe(after(NOON, { days: 7 }));
});

test('a person’s browsers are listed with the current one first, then the newest', () => {
  const device = (signIn: string) => ({ signIn, identity: 'i', since: NOON, expiresAt: NOON });
  expect(
    listOwnDevices([device('a'), device('b'), device('c')], 'b').map(({ signIn, isThis }) => [signIn, isThis]),
  ).toEqual([
    ['b', true],
    ['c', false],
    ['a', false],
  ]);
});
