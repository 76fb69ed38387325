import { expect, test } from '@jest/globals';
import { composeNoticeEmail } from '#personal/notices/letters.ts';

const town = { timeZone: 'Europe/Berlin', url: 'https://mossgate.example' };

test.each([
  ['appointment', 'guardian', 'Ihr neues Amt: Aufsicht'],
  ['appointment', 'Ferry', 'Ihr neues Amt: Vertretung von Ferry'],
  ['term-ends', 'steward', 'Ihre Amtszeit endet bald: Verwalter'],
] as const)('a German %s letter names the office in German: %s', (kind, title, subject) => {
  expect(composeNoticeEmail(kind, { title, path: '/' }, 'de', town).subject).toBe(subject);
});
