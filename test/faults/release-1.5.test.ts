// `release-1.5.json.br` has the files of several towns as 1.5.0 left them. Never write it again.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { expect, test } from '@jest/globals';
import { logFileIn, openLogReader, verifyLog } from '#event-log';
import { verifyCaseFile } from '#history/case-files';
import { buildCaseFileReport } from '#history/case-files/pages';
import { instantOf, msOfDuration, SimulatedClock, type Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { differingViews } from '../support/rebuilt.ts';
import { startTestService } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';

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

const towns: Record<string, string>[] = JSON.parse(
  brotliDecompressSync(readFileSync(new URL('./release-1.5.json.br', import.meta.url))).toString(),
);

function listPaths(path: string, value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap((one) => listPaths(path, one));
  const properties = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  return [path, ...properties.flatMap(([name, one]) => listPaths(`${path}.${name}`, one))];
}

/** Writes the town's files, and returns its events. */
function unpack(files: Record<string, string>, data: string): Recorded[] {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(data, name)), { recursive: true, mode: 0o700 });
    writeFileSync(join(data, name), content, { encoding: 'latin1', mode: 0o600 });
  }
  const log = openLogReader(logFileIn(data));
  const events: Recorded[] = [];
  for (let after = 0; after < log.head().position; after += 500)
    events.push(...log.readAll(after, 500).flatMap((one) => toRecordedEvent(catalogue, one) ?? []));
  log.close();
  return events;
}

/** Opens the town, lets a month pass, and returns what its log had. */
async function runOn(files: Record<string, string>, data: string): Promise<string[]> {
  const paths = unpack(files, data).flatMap(({ type, data: properties }) => listPaths(type, properties));
  await verifyLog(logFileIn(data));
  const log = openLogReader(logFileIn(data));
  const { time } = log.head();
  log.close();
  const here = await startTestService({ data, clock: new SimulatedClock(time) });
  try {
    await here.passTime(instantOf(time + msOfDuration({ days: 30 })));
    expect(here.service.obligations.status()).toMatchObject({ aside: [], ready: true });
    expect(await differingViews(data)).toEqual([]);
  } finally {
    await here.close();
  }
  return paths;
}

test('the towns of 1.5.0 have every new event and property, and each opens whole and runs on', async () => {
  const found = new Set<string>();
  for (const files of towns) {
    const place = temporaryDirectory();
    for (const path of await runOn(files, place.path).finally(() => place.remove())) found.add(path);
  }
  expect([...NEW_IN_FORMAT_7, ...NEW_IN_FORMAT_6].filter((path) => !found.has(path))).toEqual([]);
});

// `case-files-of-1.5.json.br` has case files that 1.5.0 made of a council's meetings and votes. Never write it again.
const caseFiles: { name: string; html: string; key: string; account: unknown }[] = JSON.parse(
  brotliDecompressSync(readFileSync(new URL('./case-files-of-1.5.json.br', import.meta.url))).toString(),
);

test.each(caseFiles)('$name of 1.5.0 verifies offline, and keeps its words unless it awaits approval', (file) => {
  const { summary } = verifyCaseFile(Buffer.from(file.html), file.key, catalogue);
  const { account } = buildCaseFileReport(summary, 'en');
  if (file.name.includes('unapproved')) expect(JSON.stringify(account)).toContain('Decided:');
  else expect(account).toEqual(file.account);
});
