// `release-1.6.json.br` has the files of several towns as 1.6.0 left them. Never write it again.
import { expect, test } from '@jest/globals';
import { runTownsOn } from './stored-towns.ts';

const NEW_IN_FORMAT_8 = [
  'AlarmEscalated',
  'AlarmJoined.escalatesTo',
  'IncidentOpened.escalatesTo',
  'IncidentTaskGivenBack.resumes',
  'ResponderTurnedBack.resumes',
  'NoticesSent.emailed',
  'CouncilVoteRecorded.item',
  'CouncilVoteRecorded.inOffice',
  'MinutesApproved.edition',
  'RoleDeclined',
  'RoleRecalled.wonIn',
  'RoleRecalled.notHeld',
];

test('the towns of 1.6.0 have every new event and property, and each opens whole and runs on', async () => {
  const found = await runTownsOn('release-1.6.json.br');
  expect(NEW_IN_FORMAT_8.filter((path) => !found.has(path))).toEqual([]);
});
