// `release-1.5.json.br` has the files of several towns as 1.5.0 left them. Never write it again.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { expect, test } from '@jest/globals';
import { logFileIn, openLogReader, verifyLog } from '#event-log';
import { buildMinutes, composePaper, createSourceReader, createVoice, lineAsText, titleOfPassage } from '#governance';
import type { MinutesEvent } from '#governance/sessions/minutes/minutes.events.ts';
import { logFromEvents } from '#history/case-files/partial-log.ts';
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

/** The minutes of the town whose council voted at its table, as if 1.5 had approved those that it had not. */
function readApprovedMinutes(edition: 3 | 4): string[][] {
  const place = temporaryDirectory();
  const events = unpack(towns[1] ?? {}, place.path);
  place.remove();
  const log = logFromEvents(catalogue, events);
  const readSources = createSourceReader(log);
  const nameOf = (person: string) => person.slice(0, 4);
  const voice = createVoice({ language: 'en', timeZone: 'UTC', isMember: true, nameOf, statementOf: () => undefined });
  const sessions = [...log.events<MinutesEvent>(['PastSessionEntered'], 0, Infinity)].map(({ data }) => data.session);
  return sessions.map((session) => {
    const sources = readSources(session);
    const isApproved = sources.some(({ type }) => type === 'MinutesApproved');
    const data = { session, by: 'Oren', approvedIn: 'later', edition };
    const approval = sources
      .slice(-1)
      .map((last) => ({ ...last, position: last.position + 1, type: 'MinutesApproved' as const, data }));
    const minutes = buildMinutes(isApproved ? sources : [...sources, ...approval], session);
    const parts = minutes ? composePaper(voice, minutes).parts : [];
    return parts
      .filter(({ kind }) => isApproved || kind !== 'approval')
      .flatMap(({ heading, passages }) => [
        heading,
        ...passages.flatMap((passage) => [titleOfPassage(passage) ?? [], ...passage.lines.map(lineAsText)].flat()),
      ]);
  });
}

// `minutes-of-1.5.json` has the words of 1.5. Never write it again.
test('minutes that were approved under 1.5 keep their words', () => {
  const words: unknown = JSON.parse(readFileSync(new URL('./minutes-of-1.5.json', import.meta.url), 'utf8'));
  expect(readApprovedMinutes(3)).toEqual(words);
  expect(readApprovedMinutes(4)).not.toEqual(words);
});
