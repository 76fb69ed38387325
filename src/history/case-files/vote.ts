// Entries and findings for case files about a vote. Each certified round is recounted, as far as the reader may see the
// ballots.
import { outcomeOf, ROLL_EVENTS } from '#community';
import {
  boxOf,
  certifiedCounts,
  certifiedVote,
  disputesStream,
  loadsOf,
  openBox,
  proposal as proposalFold,
  proposalStream,
  rollAt,
  tallyOf,
  type Box,
  type Certificate,
  type CertifiedVote,
  type ProposalEvent,
  type UnsealingEvent,
} from '#governance';
import { contentHash, defined, type Recorded } from '#kernel';
import type { WholeLog } from '#runtime';
import { eventsOf, ofType, until } from './logs.ts';
import type { Choosing, Chosen, Stated } from './matter.ts';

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

type Loads = NonNullable<Stated['loads']>[string];

const certificatesIn = (events: readonly Recorded<ProposalEvent>[]) => ofType(events, 'ProposalCertified');

/** `log` must end at the certificate, because a proposal's state holds only its latest vote. */
function voteIn(log: WholeLog, proposal: string): CertifiedVote | undefined {
  const state = log.fold(proposalFold, proposalStream(proposal));
  return state.status === 'absent' ? undefined : certifiedVote(state);
}

const boxIn = (log: WholeLog, proposal: string, vote: CertifiedVote): Box =>
  boxOf(proposal, { ...vote, canvassedAt: vote.certificate.canvassedAt }, vote.certificate.pollsClosedAt, log);

/**
 * Whether the ballots' choices can be read. Early versions stored the service's key in the final unsealing entry; files
 * never include such an entry.
 */
function isReadable(log: WholeLog, proposal: string, { frozen, round }: CertifiedVote): boolean {
  if (!frozen.sealing) return !frozen.privacy;
  const unsealed = [...log.events<UnsealingEvent>(['BallotsUnsealed'], frozen.at.position, Infinity)];
  return unsealed.some(({ data }) => data.proposal === proposal && data.round === round && data.complete);
}

const isSame = (a: object, b: object): boolean => contentHash(a) === contentHash(b);

/** Whether every property of `found` has the same value in the certificate. */
const certifies = (certificate: Certificate, found: object): boolean =>
  isSame(found, Object.fromEntries(Object.entries(certificate).filter(([name]) => name in found)));

function isTurnoutRight({ ballots, carried }: Box, certificate: Certificate): boolean {
  if ('unopened' in certificate) return ballots.size === certificate.unopened;
  const { paper, spoiled = 0, abstain } = certificate;
  const counted = abstain + ('election' in certificate ? certificate.ballots : certificate.yes + certificate.no);
  const cast = [...ballots.choices(carried)].reduce((sum, [, times]) => sum + times, 0);
  return cast + (paper?.papers ?? 0) === counted + spoiled && ballots.marks.size === (paper?.marked ?? 0);
}

const followsItsRule = (certificate: Certificate): boolean =>
  !('yes' in certificate) || outcomeOf(certificate.rule, certificate) === certificate.outcome;

function countAgain(log: WholeLog, proposal: string, vote: CertifiedVote, loads: Loads = []) {
  const { certificate, election } = vote;
  const { delegation, ...frozen } = vote.frozen;
  const carried = new Map(loads);
  const box = { ...boxIn(log, proposal, { ...vote, frozen }), ...(delegation ? { carried } : {}) };
  const roll = rollAt(frozen, log).length + (box.provisional?.upheld ?? 0);
  const isRollRight = certifies(certificate, { roll, ...(delegation ? { delegation: loadsOf(carried) } : {}) });
  if ('unopened' in certificate || !isReadable(log, proposal, vote)) {
    const agrees = isRollRight && isTurnoutRight(box, certificate) && followsItsRule(certificate);
    return { checked: 'turnout', agrees } as const;
  }
  openBox(box, vote, { proposal }, log);
  const tally = tallyOf(election, box);
  const { rule, rollRoot } = certificate;
  const counts = certifiedCounts({ election, rule, roll, rollRoot, equalLinks: frozen.equalLinks }, tally);
  const { paper, hands, spoiled } = tally;
  const agrees = isRollRight && certifies(certificate, { ...counts, ...defined({ paper, hands, spoiled }) });
  return { checked: 'ballots', agrees } as const;
}

export function votesIn(log: WholeLog, proposal: string, { view, loads = {} }: Stated): VoteFound[] {
  const events = eventsOf<ProposalEvent>(log, proposalStream(proposal));
  const annulments = ofType(events, 'ProposalAnnulled');
  return certificatesIn(events).map(({ position, time, data: certificate }, index, all): VoteFound => {
    const next = all[index + 1]?.position ?? Infinity;
    const isAnnulled = annulments.some((one) => one.position > position && one.position < next);
    const found = { position, time, certificate, isAnnulled };
    if (view === 'limited') return { ...found, checked: 'certificate', agrees: followsItsRule(certificate) };
    const then = until(log, position);
    const vote = voteIn(then, proposal);
    if (!vote) return { ...found, checked: 'ballots', agrees: false };
    const winner = 'election' in certificate ? certificate.election.elected : undefined;
    const elected = vote.election?.options.find(({ option }) => option === winner)?.title;
    return { ...found, ...defined({ elected }), ...countAgain(then, proposal, vote, loads[position]) };
  });
}

const OF_THE_ROLL: ReadonlySet<string> = new Set([...ROLL_EVENTS, 'MembersEntered']);

/**
 * Whether an event matters to this vote. Counting also scans other proposals' ballots and other sessions' attendance,
 * which do not belong in the file.
 */
function concerns(proposal: string, { frozen }: CertifiedVote, { type, data }: Recorded): boolean {
  const of = data as { readonly proposal?: string; readonly session?: string };
  if (OF_THE_ROLL.has(type) || of.proposal === proposal) return true;
  return of.proposal === undefined && of.session !== undefined && of.session === frozen.emergency?.session;
}

export function chooseVote(proposal: string, { whole, view, support }: Choosing): Chosen {
  const events = eventsOf<ProposalEvent>(whole, proposalStream(proposal));
  const story = [...events, ...eventsOf(whole, disputesStream(proposal))];
  if (view === 'limited') return { story };
  const loads: Record<string, Loads> = {};
  for (const { position } of certificatesIn(events)) {
    const then = until(whole, position);
    const vote = voteIn(then, proposal) as CertifiedVote;
    support(
      (log) => countAgain(log, proposal, vote),
      (event) => event.position <= position && concerns(proposal, vote, event),
    );
    const carried = vote.frozen.delegation && boxIn(then, proposal, vote).carried;
    // Sort by delegate, because the original order could hint at who delegated.
    if (carried) loads[position] = [...carried].toSorted(([a], [b]) => (a < b ? -1 : 1));
  }
  return { story, stated: { loads } };
}
