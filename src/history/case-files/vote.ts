// Entries and findings for case files about a vote. Each certified round is recounted, as far as the reader may see the
// ballots.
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
} from '#governance';
import { contentHash, defined, type Recorded } from '#kernel';
import type { WholeLog } from '#runtime';
import { eventsOf, ofType, logUpTo } from './partial-log.ts';
import type { SelectionContext, ChosenEntries, StatedFacts } from './subject.ts';

export interface VoteFound {
  /** The certificate's log position and time. */
  readonly position: number;
  readonly time: number;
  readonly certificate: Certificate;
  /** The title of the winning option, if the file contains it. */
  readonly elected?: string;
  readonly isAnnulled: boolean;
  /**
   * What could be checked. `turnout` means that the ballots can be counted but not read; `certificate` means that the
   * file has no ballots.
   */
  readonly checked: 'ballots' | 'turnout' | 'certificate';
  readonly agrees: boolean;
}

type Loads = NonNullable<StatedFacts['loads']>[string];

const certificatesIn = (events: readonly Recorded<ProposalEvent>[]) => ofType(events, 'ProposalCertified');

/** `log` must end at the certificate, because a proposal's state holds only its latest vote. */
function latestCertifiedVote(log: WholeLog, proposal: string): CertifiedVote | undefined {
  const state = log.fold(proposalFold, proposalStream(proposal));
  return state.status === 'absent' ? undefined : lastCertifiedVote(state);
}

const ballotBoxOf = (log: WholeLog, proposal: string, vote: CertifiedVote): BallotBox =>
  readBallotBox(proposal, { ...vote, canvassedAt: vote.certificate.canvassedAt }, vote.certificate.pollsClosedAt, log);

/**
 * Whether the ballots' choices can be read. Early versions stored the service's key in the final unsealing entry; files
 * never include such an entry.
 */
function areBallotsReadable(log: WholeLog, proposal: string, { frozen, round }: CertifiedVote): boolean {
  if (!frozen.sealing) return !frozen.privacy;
  const unsealed = [...log.events<UnsealingEvent>(['BallotsUnsealed'], frozen.at.position, Infinity)];
  return unsealed.some(({ data }) => data.proposal === proposal && data.round === round && data.complete);
}

const isSame = (a: object, b: object): boolean => contentHash(a) === contentHash(b);

/** Whether every property of `found` has the same value in the certificate. */
const matchesCertificate = (certificate: Certificate, found: object): boolean =>
  isSame(found, Object.fromEntries(Object.entries(certificate).filter(([name]) => name in found)));

function isTurnoutRight({ ballots, carried }: BallotBox, certificate: Certificate): boolean {
  if ('unopened' in certificate) return ballots.size === certificate.unopened;
  const { paper, spoiled = 0, abstain } = certificate;
  const counted = abstain + ('election' in certificate ? certificate.ballots : certificate.yes + certificate.no);
  const cast = [...ballots.choices(carried)].reduce((sum, [, times]) => sum + times, 0);
  return cast + (paper?.papers ?? 0) === counted + spoiled && ballots.marks.size === (paper?.marked ?? 0);
}

const followsItsRule = (certificate: Certificate): boolean =>
  !('yes' in certificate) || decideVoteOutcome(certificate.rule, certificate) === certificate.outcome;

function recountVote(log: WholeLog, proposal: string, vote: CertifiedVote, loads: Loads = []) {
  const { certificate, election } = vote;
  const { delegation, ...frozen } = vote.frozen;
  const carried = new Map(loads);
  const box = { ...ballotBoxOf(log, proposal, { ...vote, frozen }), ...(delegation ? { carried } : {}) };
  const roll = readRoll(frozen, log).length + (box.provisional?.upheld ?? 0);
  const isRollRight = matchesCertificate(certificate, {
    roll,
    ...(delegation ? { delegation: summariseDelegatedVotes(carried) } : {}),
  });
  if ('unopened' in certificate || !areBallotsReadable(log, proposal, vote)) {
    const agrees = isRollRight && isTurnoutRight(box, certificate) && followsItsRule(certificate);
    return { checked: 'turnout', agrees } as const;
  }
  decryptBallotBox(box, vote, { proposal }, log);
  const tally = tallyBallotBox(election, box);
  const { rule, rollRoot } = certificate;
  const counts = toCertificateCounts({ election, rule, roll, rollRoot, equalLinks: frozen.equalLinks }, tally);
  const { paper, hands, spoiled } = tally;
  const agrees = isRollRight && matchesCertificate(certificate, { ...counts, ...defined({ paper, hands, spoiled }) });
  return { checked: 'ballots', agrees } as const;
}

export function voteFindings(log: WholeLog, proposal: string, { view, loads = {} }: StatedFacts): VoteFound[] {
  const events = eventsOf<ProposalEvent>(log, proposalStream(proposal));
  const annulments = ofType(events, 'ProposalAnnulled');
  return certificatesIn(events).map(({ position, time, data: certificate }, index, all): VoteFound => {
    const next = all[index + 1]?.position ?? Infinity;
    const isAnnulled = annulments.some((one) => one.position > position && one.position < next);
    const found = { position, time, certificate, isAnnulled };
    if (view === 'limited') return { ...found, checked: 'certificate', agrees: followsItsRule(certificate) };
    const then = logUpTo(log, position);
    const vote = latestCertifiedVote(then, proposal);
    if (!vote) return { ...found, checked: 'ballots', agrees: false };
    const winner = 'election' in certificate ? certificate.election.elected : undefined;
    const elected = vote.election?.options.find(({ option }) => option === winner)?.title;
    return { ...found, ...defined({ elected }), ...recountVote(then, proposal, vote, loads[position]) };
  });
}

const ROLL_EVENT_TYPES: ReadonlySet<string> = new Set([...ROLL_EVENTS, 'MembersEntered']);

/**
 * Whether an event matters to this vote. Counting also scans other proposals' ballots and other sessions' attendance,
 * which do not belong in the file.
 */
function isRelevantToVote(proposal: string, { frozen }: CertifiedVote, { type, data }: Recorded): boolean {
  const of = data as { readonly proposal?: string; readonly session?: string };
  if (ROLL_EVENT_TYPES.has(type) || of.proposal === proposal) return true;
  return of.proposal === undefined && of.session !== undefined && of.session === frozen.emergency?.session;
}

export function chooseVoteEntries(proposal: string, { whole, view, support }: SelectionContext): ChosenEntries {
  const events = eventsOf<ProposalEvent>(whole, proposalStream(proposal));
  const story = [...events, ...eventsOf(whole, disputesStream(proposal))];
  if (view === 'limited') return { story };
  const loads: Record<string, Loads> = {};
  for (const { position } of certificatesIn(events)) {
    const then = logUpTo(whole, position);
    const vote = latestCertifiedVote(then, proposal) as CertifiedVote;
    support(
      (log) => recountVote(log, proposal, vote),
      (event) => event.position <= position && isRelevantToVote(proposal, vote, event),
    );
    const carried = vote.frozen.delegation && ballotBoxOf(then, proposal, vote).carried;
    // Sort by delegate, because the original order could hint at who delegated.
    if (carried) loads[position] = [...carried].toSorted(([a], [b]) => (a < b ? -1 : 1));
  }
  return { story, stated: { loads } };
}
