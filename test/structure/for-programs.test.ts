// A command that no page sends needs no label and no translation. Whatever pages can cause does.
import { expect, test } from '@jest/globals';
import { createWriterFinder } from './event-writers.ts';
import { isEventForPrograms, isRejectionForPrograms } from './for-programs.ts';

test('an event is traced to its commands, also through helpers in other files', () => {
  const sources = new Map([
    ['bell.ts', `export const ring = () => accept({ type: 'BellRung', data: {} });`],
    [
      'tower.ts',
      `export const tower = decider({
        decide: {
          RingBell: () => ring(),
          TestBell() { return [ring(), { type: 'BellTested', data: {} }]; },
        },
      });
      export const crack = () => ({ type: 'BellCracked', data: {} });`,
    ],
  ]);
  const findWriters = createWriterFinder(sources, new Set(['RingBell', 'TestBell']));
  expect(findWriters('BellRung')).toEqual(['RingBell', 'TestBell']);
  expect(findWriters('BellTested')).toEqual(['TestBell']);
  expect(findWriters('BellCracked')).toEqual(['crack']);
});

test('an event is not only for programs if a page or the service can cause it', () => {
  expect(['PollOpened', 'PollEnded', 'PersonErased', 'VotingClosed'].filter(isEventForPrograms)).toEqual([]);
});

test('nor is a rejection that a page can meet', () => {
  expect(['MayNotClosePoll', 'InvitationExpired', 'LogUnavailable'].filter(isRejectionForPrograms)).toEqual([]);
});
