// `release-1.5.json.br` has the files of several towns as 1.5.0 left them. Never write it again.
import { expect, test } from '@jest/globals';
import { verifyCaseFile } from '#history/case-files';
import { buildCaseFileReport } from '#web/pages/history/case-files';
import { catalogue } from '#registry.ts';
import { readSample, runTownsOn } from './stored-towns.ts';

const NEW_IN_FORMAT_7 = [
  'BackupRestored',
  'CouncilVoteRecorded.votes.vote',
  'CouncilVoteConfirmed',
  'CouncilVoteDisowned',
  'CouncilVoteTakenBack',
  'DutiesListed',
  'BallotCast.atTable',
  'PollsClosed.atTable',
  'ProposalCertified.atTable',
  'ProposalFrozen.atTable',
  'ProposalFrozen.aftermath.notBefore',
  'ProposalDrafted.measure.from',
  'MeasureOrdered.order.from',
  'PastSessionEntered.council',
  'CaseJudgeReplaced.because',
  'IncidentTaskGivenBack.because',
  'PledgeWithdrawn.because',
  'ResponderTurnedBack.because',
  'UndertakingsListed.isLast',
  'VotingClosed.missed',
  'TicketFileAccepted.wrongSums.isOfColumns',
  'RemedyOpened.isLoad',
];

/** What the sample of 1.4 lacks. An option's `decidedBy` is in the schema, but no command accepts it. */
const NEW_IN_FORMAT_6 = [
  'AlertSent.deliveries.retryAt',
  'AmendmentProposed.decidedBy',
  'ProposalRevised.decidedBy',
  'ProposalRebased.decidedBy',
  'ProposalDrafted.measure.rules.council',
  'BarrierLifted.council',
  'ProtocolRepealed.council',
  'MeasureRefused.closes',
];

test('the towns of 1.5.0 have every new event and property, and each opens whole and runs on', async () => {
  const found = await runTownsOn('release-1.5.json.br');
  expect([...NEW_IN_FORMAT_7, ...NEW_IN_FORMAT_6].filter((path) => !found.has(path))).toEqual([]);
});

// `case-files-of-1.5.json.br` has case files that 1.5.0 made of a council's meetings and votes. Never write it again.
const caseFiles = readSample<{ name: string; html: string; key: string; account: unknown }>(
  'case-files-of-1.5.json.br',
);

test.each(caseFiles)('$name of 1.5.0 verifies offline, and keeps its words unless it awaits approval', (file) => {
  const { summary } = verifyCaseFile(Buffer.from(file.html), file.key, catalogue);
  const { account } = buildCaseFileReport(summary, 'en');
  if (file.name.includes('unapproved')) expect(JSON.stringify(account)).toContain('Decided:');
  else expect(JSON.stringify(account)).toBe(JSON.stringify(file.account).replaceAll('Vouched for by', 'Confirmed by'));
});
