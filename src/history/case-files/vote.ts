// Entries and findings for case files about a vote. Each certified round is recounted, unless the reader may not see
// its ballots.
import { decideVoteOutcome, ROLL_EVENTS } from '#community';
import {
  readBallotBox,
  toCertificateCounts,
  lastCertifiedVote,
  disputesStream,
  summariseDelegatedVotes,
  decryptBallotBox,
  proposalFold,
  proposalStream,
  readRoll,
  tallyBallotBox,
  type BallotBox,
  type Certificate,
  type CertifiedVote,
  type ProposalEvent,
  type UnsealingEvent,
  type BallotEvent,
  type TableVote,
  MIN_WITNESSES,
  evolveTableVote,
  isSettledBy,
  isTableVoteEvent,
  listStandingVotes,
  tookPart,
} from '#governance';
import { contentHash, defined, type Recorded } from '#kernel';
import { readStreamEvents, type WholeLog } from '#runtime';
import { filterEventsByType, logUpTo } from './partial-log.ts';
import type { SelectionContext, ChosenEntries, StatedFacts } from './subject.ts';

export interface VoteFound {
  /** The log position of the vote's certificate. */
  readonly position: number;
  readonly time: number;
  readonly certificate: Certificate;
  /** The title of the winning option, if the file contains it. */
  readonly elected?: string;
  readonly isAnnulled: boolean;
  /** Set if the vote was taken at the council's table, and its record was later disowned or taken back. */
  readonly voidedBy?: 'Disowned' | 'TakenBack';
  /** That record, in a file for members. */
  readonly table?: TableVote;
  /**
   * How much of the vote could be checked:
   * - `ballots`: the ballots were read and recounted
   * - `turnout`: the ballots could be counted, but not read
   * - `certificate`: the file has no ballots
   */
  readonly checked: 'ballots' | 'turnout' | 'certificate';
  readonly agrees: boolean;
}

type Loads = NonNullable<StatedFacts['loads']>[string];

const certificatesIn = (events: readonly Recorded<ProposalEvent>[]) => filterEventsByType(events, 'ProposalCertified');

/** The proposal's latest certified vote. To get an earlier round, pass a log that ends at that round's certificate. */
function latestCertifiedVote(log: WholeLog, proposal: string): CertifiedVote | undefined {
  const state = log.fold(proposalFold, proposalStream(proposal));
  return state.status === 'absent' ? undefined : lastCertifiedVote(state);
}

const readCertifiedBallotBox = (log: WholeLog, proposal: string, vote: CertifiedVote): BallotBox =>
  readBallotBox(proposal, { ...vote, canvassedAt: vote.certificate.canvassedAt }, vote.certificate.pollsClosedAt, log);

/**
 * Whether the case file has what is needed to read the ballots' choices. For sealed ballots, that is the final
 * `BallotsUnsealed` entry.
 * Early versions of the service stored their own key in that entry. Such an entry is never put in a case file, so those
 * ballots cannot be read.
 */
function areBallotsReadable(log: WholeLog, proposal: string, { frozen, round }: CertifiedVote): boolean {
  if (!frozen.sealing) return !frozen.privacy;
  const unsealed = [...log.events<UnsealingEvent>(['BallotsUnsealed'], frozen.at.position, Infinity)];
  return unsealed.some(({ data }) => data.proposal === proposal && data.round === round && data.complete);
}

const hasSameContent = (a: object, b: object): boolean => contentHash(a) === contentHash(b);

/** Whether every property of `found` has the same value in the certificate. */
const matchesCertificate = (certificate: Certificate, found: object): boolean =>
  hasSameContent(found, Object.fromEntries(Object.entries(certificate).filter(([name]) => name in found)));

function turnoutMatchesCertificate({ ballots, carried }: BallotBox, certificate: Certificate): boolean {
  if ('unopened' in certificate) return ballots.size === certificate.unopened;
  const { paper, spoiled = 0, abstain } = certificate;
  const counted = abstain + ('election' in certificate ? certificate.ballots : certificate.yes + certificate.no);
  const cast = [...ballots.choices(carried)].reduce((sum, [, times]) => sum + times, 0);
  return cast + (paper?.papers ?? 0) === counted + spoiled && ballots.marks.size === (paper?.marked ?? 0);
}

const outcomeMatchesVotingRule = (certificate: Certificate): boolean =>
  !('yes' in certificate) || decideVoteOutcome(certificate.rule, certificate) === certificate.outcome;

/** Secret ballots cannot be recounted, but the winners must follow from the certified totals. */
function winnersMatchTotals({ certificate, election, frozen: { equalLinks } }: CertifiedVote): boolean {
  if (!election || !('election' in certificate)) return true;
  const { ballots, abstain, rule, roll, rollRoot } = certificate;
  const totals = { ...certificate.election, ballots, abstain };
  return matchesCertificate(certificate, toCertificateCounts({ election, rule, roll, rollRoot, equalLinks }, totals));
}

function recountVote(log: WholeLog, proposal: string, vote: CertifiedVote, loads: Loads = []) {
  const { certificate, election } = vote;
  const { delegation, ...frozen } = vote.frozen;
  const carried = new Map(loads);
  const box = { ...readCertifiedBallotBox(log, proposal, { ...vote, frozen }), ...(delegation ? { carried } : {}) };
  const roll = readRoll(frozen, log).length + (box.provisional?.upheld ?? 0);
  const isRollRight = matchesCertificate(certificate, {
    roll,
    ...(delegation ? { delegation: summariseDelegatedVotes(carried) } : {}),
  });
  if ('unopened' in certificate || !areBallotsReadable(log, proposal, vote)) {
    const agrees =
      isRollRight &&
      turnoutMatchesCertificate(box, certificate) &&
      outcomeMatchesVotingRule(certificate) &&
      winnersMatchTotals(vote);
    return { checked: 'turnout', agrees } as const;
  }
  decryptBallotBox(box, vote, { proposal }, log);
  const tally = tallyBallotBox(election, box);
  const { rule, rollRoot } = certificate;
  const counts = toCertificateCounts({ election, rule, roll, rollRoot, equalLinks: frozen.equalLinks }, tally);
  const { paper, entered, hands, spoiled } = tally;
  const agrees =
    isRollRight && matchesCertificate(certificate, { ...counts, ...defined({ paper, entered, hands, spoiled }) });
  return { checked: 'ballots', agrees } as const;
}

const readRecord = (log: WholeLog, proposal: string, round: number): TableVote | undefined =>
  readStreamEvents(log, proposalStream(proposal))
    .filter(isTableVoteEvent)
    .filter(({ data }) => data.round === round)
    .reduce<TableVote | undefined>(evolveTableVote, undefined);

/** Whether enough councillors confirmed a record of the whole council, and the ballots repeat it. */
function ballotsMatchRecord(log: WholeLog, proposal: string, { round, frozen, certificate }: CertifiedVote): boolean {
  const record = readRecord(logUpTo(log, certificate.pollsClosedAt), proposal, round);
  if (record?.state !== 'counted') return false;
  const witnesses = [...new Set(record.witnesses)];
  const isConfirmed = record.restsOnTwo
    ? witnesses.filter((one) => tookPart(record, one)).length >= MIN_WITNESSES
    : isSettledBy(record, witnesses);
  const ballots = [...log.events<BallotEvent>(['BallotCast'], frozen.at.position, certificate.pollsClosedAt)]
    .filter(({ data }) => data.proposal === proposal)
    .map(({ data }) => ({ person: data.voter, vote: data.choice }));
  return (
    isConfirmed &&
    hasSameContent(
      record.votes.map(({ person }) => person),
      frozen.councillors ?? [],
    ) &&
    hasSameContent(ballots, listStandingVotes(record))
  );
}

export function deriveVoteFindings(log: WholeLog, proposal: string, { view, loads = {} }: StatedFacts): VoteFound[] {
  const events = readStreamEvents<ProposalEvent>(log, proposalStream(proposal));
  const annulments = filterEventsByType(events, 'ProposalAnnulled');
  const returns = filterEventsByType(events, 'ProposalReturned');
  return certificatesIn(events).map(({ position, time, data: certificate }, index, all): VoteFound => {
    const next = all[index + 1]?.position ?? Infinity;
    const isAnnulled = annulments.some((one) => one.position > position && one.position < next);
    const reason = returns.find((one) => one.position > position && one.position < next)?.data.reason;
    const voidedBy = reason === 'Disowned' || reason === 'TakenBack' ? reason : undefined;
    const found = { position, time, certificate, isAnnulled, ...defined({ voidedBy }) };
    if (view === 'limited') return { ...found, checked: 'certificate', agrees: outcomeMatchesVotingRule(certificate) };
    const then = logUpTo(log, position);
    const vote = latestCertifiedVote(then, proposal);
    if (!vote) return { ...found, checked: 'ballots', agrees: false };
    const winner = 'election' in certificate ? certificate.election.elected : undefined;
    const elected = vote.election?.options.find(({ option }) => option === winner)?.title;
    const recounted = recountVote(then, proposal, vote, loads[position]);
    if (!certificate.atTable) return { ...found, ...defined({ elected }), ...recounted };
    const agrees = recounted.agrees && ballotsMatchRecord(then, proposal, vote);
    return { ...found, ...recounted, agrees, ...defined({ table: readRecord(log, proposal, vote.round) }) };
  });
}

const ROLL_EVENT_TYPES: ReadonlySet<string> = new Set([...ROLL_EVENTS, 'MembersEntered']);

/**
 * Whether an event belongs in this vote's case file. The recount also reads other proposals' ballots and other
 * sessions' attendance, and those must be left out.
 */
function isRelevantToVote(proposal: string, { frozen }: CertifiedVote, { type, data }: Recorded): boolean {
  const of = data as { readonly proposal?: string; readonly session?: string };
  if (ROLL_EVENT_TYPES.has(type) || of.proposal === proposal) return true;
  return of.proposal === undefined && of.session !== undefined && of.session === frozen.emergency?.session;
}

export function chooseVoteEntries(proposal: string, { whole, view, support }: SelectionContext): ChosenEntries {
  const events = readStreamEvents<ProposalEvent>(whole, proposalStream(proposal));
  const story = [...events, ...readStreamEvents(whole, disputesStream(proposal))];
  if (view === 'limited') return { story };
  const loads: Record<string, Loads> = {};
  for (const { position } of certificatesIn(events)) {
    const then = logUpTo(whole, position);
    const vote = latestCertifiedVote(then, proposal) as CertifiedVote;
    support(
      (log) => recountVote(log, proposal, vote),
      (event) => event.position <= position && isRelevantToVote(proposal, vote, event),
    );
    const carried = vote.frozen.delegation && readCertifiedBallotBox(then, proposal, vote).carried;
    // Sort by delegate, because the original order could hint at who delegated.
    if (carried) loads[position] = [...carried].toSorted(([a], [b]) => (a < b ? -1 : 1));
  }
  return { story, stated: { loads } };
}
