// `release-2.0.json.br` has the files of two towns as 2.0.0 left them. Never write it again.
import { expect, test } from '@jest/globals';
import { verifyCaseFile } from '#history/case-files';
import { buildCaseFileReport } from '#web/pages/history/case-files';
import { catalogue } from '#registry.ts';
import { readSample, runTownsOn } from './stored-towns.ts';

const within = (path: string, properties: string) => properties.split(' ').map((name) => `${path}.${name}`);

const NEW_IN_FORMAT_9 = [
  'AccessKeyCreated.readsCustody',
  'AlarmJoined.correctsPlace',
  'AlarmJoined.wasPartOf',
  'ClosingNoteCorrected.isAccident',
  'CouncilVoteConfirmed.settles',
  'ImportBegun.charset',
  'IncidentClosed.isAccident',
  'IncidentNoteWithdrawn',
  'IncidentTaskOverdue.resumes',
  'IncidentTaskTaken.kinds',
  ...within('MemberPaid.goods', 'brought late corrected used sold fetched lost unpriced waiting'),
  ...within('MemberPaid.pay', 'fetched costs share corrections.material carried paid owes'),
  ...within('PaydayRecorded', 'totals.paid debts.member'),
  ...within('PaydayRecorded.terms', 'paidUntil share prices.material costs.of'),
  'PaydayStruckOut',
  'QuantityBooked.keepsCount',
  'ResponderSetOut.kinds',
  'RollSealed.endsEarlierTerms',
  'TakingReserved.step',
  'TakingsCarriedOver.takings.step',
  'TicketFileAccepted.charset',
  'WitnessStatementWithdrawn.facility',
];

test('the towns of 2.0.0 have every new event and property, and each opens whole and runs on', async () => {
  const found = await runTownsOn('release-2.0.json.br');
  expect(NEW_IN_FORMAT_9.filter((path) => !found.has(path))).toEqual([]);
});

// `case-files-of-2.0.json.br` has case files that 2.0.0 made in those towns. Never write it again.
const caseFiles = readSample<{ name: string; html: string; key: string; account: unknown; outcome: string[] }>(
  'case-files-of-2.0.json.br',
);

test.each(caseFiles)('$name of 2.0.0 verifies offline, and keeps its words', (file) => {
  const { summary } = verifyCaseFile(Buffer.from(file.html), file.key, catalogue);
  const { account, outcome } = buildCaseFileReport(summary, 'en');
  expect(JSON.stringify({ account, outcome })).toBe(JSON.stringify({ account: file.account, outcome: file.outcome }));
});
