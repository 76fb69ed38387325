// Every event has a tour that says who may see it. The examples here add cases that the tours' own events lack.
// A new event needs one only if no tour can cause it.
import { expect, test } from '@jest/globals';
import {
  FOUNDING_RULES,
  type CharterEvent,
  type ContactEvent,
  type DisclosureEvent,
  type EvidenceEvent,
  type ImportEvent,
  type InvitationEvent,
  type MembershipEvent,
  type OfficeEvent,
  type PartyEvent,
  type PersonEvent,
  type RegisterEvent,
  type SignInEvent,
} from '#community';
import type {
  AccountEvent,
  AttemptEvent,
  GrandfatheringEvent,
  HoldingsEvent,
  LotEvent,
  MaterialEvent,
  ReportEvent,
  RequestEvent,
  YieldEvent,
} from '#custody';
import type { AlarmEscalated } from '#defence/response';
import type { SabotageEvent } from '#defence/sabotage';
import type { AvailabilityEvent } from '#governance/outages/availability.ts';
import type { DelegationEvent } from '#governance/delegation/delegation.ts';
import type { AmendmentEvent } from '#governance/deliberation/amendment.ts';
import type { CommentEvent } from '#governance/deliberation/comment.ts';
import type { ContributionEvent } from '#governance/deliberation/contributions.ts';
import type { SponsorEvent } from '#governance/deliberation/sponsoring.ts';
import type { UndertakingsEvent } from '#governance/departure/undertakings.ts';
import type { DisputeEvent } from '#governance/disputes/dispute.events.ts';
import type { ClaimEvent } from '#governance/paper-votes/claim.ts';
import type { ObjectionEvent } from '#governance/paper-votes/objections.ts';
import type { PollingEvent } from '#governance/paper-votes/paper-votes.events.ts';
import type { ProvisionalEvent } from '#governance/paper-votes/provisional.ts';
import type { TrusteeEvent } from '#governance/privacy/trustee.ts';
import type { UnsealingEvent } from '#governance/privacy/unsealing.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import type { UndertakingEvent } from '#governance/proposal-state/undertaking.events.ts';
import type { ApologyEvent } from '#governance/sessions/apology.ts';
import type { MinutesEvent } from '#governance/sessions/minutes/minutes.events.ts';
import type { SessionEvent } from '#governance/sessions/session.events.ts';
import type { BallotEvent } from '#governance/voting/ballot.events.ts';
import type { MarkEvent } from '#governance/voting/paper-mark.ts';
import type { PresenceEvent } from '#governance/voting/presence.ts';
import type { CalendarAddressEvent } from '#personal/my-page';
import type { NoticeEvent, PostEvent } from '#personal/notices';
import { catalogue } from '#registry.ts';
import { NOON } from '../support/given.ts';
import { visibilityFaults } from './audience.ts';
import { SIGHT, TOURS } from './index.ts';
import { audienceIn } from './sight.ts';

const ends = {
  lot: 'lot',
  material: 'm',
  transfer: 't',
  from: 'from',
  owner: 'owner',
  to: 'to',
  passes: 'custody',
  request: 'r',
} as const;
const duty = { party: 'party', protocol: 'p', clause: 'c' };
const asked = { request: 'r', party: 'asking', lot: 'lot', holder: 'holder' };
const refused = {
  attempt: 'a',
  lot: 'lot',
  material: 'm',
  quantity: { amount: '1', unit: 'KGM' },
  clauses: [{ protocol: 'p', clause: 'c', words: 'w' }],
  charterRevision: 2,
  actor: 'actor',
} as const;
const words = { title: 't', prose: 'x' };
const text = { protocol: 'p', ...words, clauses: [] };
const rule = FOUNDING_RULES.decision.ordinary;
const frozen = {
  textHash: 'h',
  charterRevision: 1,
  decisionClass: 'ordinary',
  rule,
  membershipBeforeFreeze: {},
  opensAt: NOON,
  closesAt: NOON,
} as const;
const certificate = {
  yes: 1,
  no: 0,
  abstain: 0,
  roll: 3,
  rollRoot: 'root',
  rule,
  frozenAt: 1,
  pollsClosedAt: 2,
  stampedLater: [],
  outcome: 'passed',
} as const;
const proposal = 'proposal';
const brought = { proposal, round: 1, trustee: 'trustee', key: 'k' };
const comment = { comment: 'comment', proposal, author: 'author', shown: 'public' } as const;
const amendment = { amendment: 'amendment', proposal, author: 'author' };
const ruled = { ...comment, by: 'steward', reason: 'x' };

const batch = {
  proposal,
  round: 1,
  station: 's',
  batch: 'b',
  counted: [{ choice: 'yes', papers: 1 }],
  invalid: 0,
  drawn: 0,
  scan: 'h',
};

/** The ids within an example all differ, so a field that is mistaken for another shows. */
const EXAMPLES: readonly (
  | ImportEvent
  | RegisterEvent
  | ProvisionalEvent
  | ClaimEvent
  | ObjectionEvent
  | CharterEvent
  | InvitationEvent
  | PersonEvent
  | MembershipEvent
  | OfficeEvent
  | PartyEvent
  | ProposalEvent
  | SponsorEvent
  | CommentEvent
  | AmendmentEvent
  | BallotEvent
  | TrusteeEvent
  | UnsealingEvent
  | DelegationEvent
  | UndertakingsEvent
  | UndertakingEvent
  | MaterialEvent
  | LotEvent
  | RequestEvent
  | GrandfatheringEvent
  | HoldingsEvent
  | AccountEvent
  | ReportEvent
  | YieldEvent
  | DisputeEvent
  | PollingEvent
  | MarkEvent
  | AvailabilityEvent
  | SessionEvent
  | MinutesEvent
  | PresenceEvent
  | ApologyEvent
  | ContributionEvent
  | AttemptEvent
  | EvidenceEvent
  | AlarmEscalated
  | SabotageEvent
  | ContactEvent
  | SignInEvent
  | DisclosureEvent
  | NoticeEvent
  | PostEvent
  | CalendarAddressEvent
)[] = [
  {
    type: 'CommunityFounded',
    data: {
      community: 'community',
      name: 'n',
      timeZone: 'UTC',
      language: 'en',
      charterText: 'x',
      firstFounder: 'founder',
      firstFounderName: 'sealed',
      founderInvitations: [{ invitation: 'i', codeHash: 'h', expiresAt: NOON }],
      rules: FOUNDING_RULES,
    },
  },
  { type: 'FounderInvitationReplaced', data: { replaces: 'i', invitation: 'j', codeHash: 'h', expiresAt: NOON } },
  { type: 'CharterAccepted', data: { person: 'founder', certificate: 1, invitation: 'i' } },
  { type: 'CommunityInForce', data: { community: 'community', founders: ['founder', 'second'] } },
  { type: 'ProtocolEnacted', data: { proposal, ...text, charterRevision: 2 } },
  { type: 'ProtocolRepealed', data: { proposal, protocol: 'p', charterRevision: 3 } },
  { type: 'SunsetAnnounced', data: { proposal, protocol: 'p', until: NOON } },
  { type: 'ProtocolEnded', data: { proposal, protocol: 'p', charterRevision: 3 } },
  {
    type: 'ClauseSuspended',
    data: { protocol: 'p', clause: 'c', charterRevision: 2, ground: 'endangers-people', by: 'guardian', until: NOON },
  },
  { type: 'SuspensionRatified', data: { proposal, protocol: 'p', clause: 'c', charterRevision: 2, until: NOON } },
  { type: 'SuspensionEnded', data: { protocol: 'p', clause: 'c', charterRevision: 2 } },
  { type: 'RulesChanged', data: { proposal, rules: FOUNDING_RULES, charterRevision: 4 } },
  { type: 'CharterTextChanged', data: { proposal, charterText: 'Ours.', charterRevision: 5 } },
  { type: 'ResolutionAdopted', data: { proposal, title: 't', prose: 'p' } },
  { type: 'MeasureOrdered', data: { proposal, order: { kind: 'recall-role', person: 'person', role: 'keeper' } } },
  {
    type: 'BarrierRaised',
    data: {
      proposal,
      title: 't',
      scope: { materials: 'all', parties: 'all-external', exceptions: ['ally'] },
      transit: 'finish',
      reasons: 'r',
      until: NOON,
      charterRevision: 5,
    },
  },
  { type: 'BarrierLifted', data: { proposal, barrier: 'b', charterRevision: 6 } },
  { type: 'BarrierRestored', data: { barrier: 'b', charterRevision: 6 } },
  {
    type: 'RallyMandated',
    data: { proposal, title: 't', purpose: 'p', place: 'the gate', until: NOON, ifRatified: NOON },
  },
  { type: 'EmergencyAnnulled', data: { proposal } },
  {
    type: 'EmergencyRatified',
    data: { proposal, decision: 'd', stands: { kind: 'barrier', barrier: 'b', until: NOON } },
  },
  { type: 'MeasureRefused', data: { proposal, cause: 'AwaitsRatification' } },
  {
    type: 'SessionConvened',
    data: {
      session: 's',
      kind: 'emergency',
      by: 'guardian',
      title: 't',
      place: 'hall',
      reasons: 'r',
      beginsAt: NOON,
      endsAt: NOON,
      agenda: [{ proposal, textRevision: 1 }],
    },
  },
  { type: 'AgendaRevised', data: { session: 's', by: 'guardian', agenda: [{ words: 'soup' }] } },
  {
    type: 'SessionCalledOff',
    data: { session: 's', by: 'guardian', reason: 'r', title: 't', beginsAt: NOON, endsAt: NOON },
  },
  { type: 'SessionOpened', data: { session: 's', by: 'guardian' } },
  { type: 'ItemNoted', data: { session: 's', by: 'guardian', item: { words: 'soup' }, note: 'Oren brings it.' } },
  { type: 'SessionClosed', data: { session: 's', by: 'guardian', reason: 'Closed' } },
  { type: 'MarkedPresent', data: { session: 's', person: 'person', by: 'zara' } },
  { type: 'MarkedAbsent', data: { session: 's', person: 'person', by: 'zara' } },
  { type: 'CheckedIn', data: { session: 's', person: 'person' } },
  { type: 'CheckedOut', data: { session: 's', person: 'person' } },
  { type: 'ProposalReturned', data: { proposal, reason: 'TooFewPresent', present: 1, eligible: 9 } },
  { type: 'BarrierEnded', data: { barrier: 'b', charterRevision: 6 } },
  {
    type: 'EnactmentRefused',
    data: { proposal, touched: 'protocol p', reason: 'NeedsRebase', frozenAt: 1, movedTo: 2 },
  },
  {
    type: 'InvitationIssued',
    data: {
      invitation: 'i',
      codeHash: 'h',
      expiresAt: NOON,
      purpose: 'representative',
      party: 'party',
      scope: ['requests'],
      until: NOON,
    },
  },
  {
    type: 'InvitationAccepted',
    data: {
      invitation: 'i',
      person: 'person',
      name: 'sealed',
      purpose: 'representative',
      party: 'party',
      scope: ['requests'],
      until: NOON,
    },
  },
  { type: 'InvitationRevoked', data: { invitation: 'i' } },
  {
    type: 'PersonLinked',
    data: {
      person: 'person',
      purpose: 'representative',
      invitation: 'i',
      party: 'party',
      name: 'sealed',
      again: false,
    },
  },
  { type: 'TokenMinted', data: { person: 'person', tokenId: 't', expiresAt: NOON, by: 'operator' } },
  { type: 'ContactEntered', data: { person: 'person', contact: 'contact', address: 'sealed', until: NOON } },
  { type: 'ContactConfirmed', data: { person: 'person', contact: 'contact' } },
  { type: 'ContactWithdrawn', data: { person: 'person' } },
  { type: 'NameCorrected', data: { person: 'person', name: 'n' } },
  { type: 'SignInRenewed', data: { person: 'person', signIn: 's', expiresAt: NOON } },
  { type: 'SignedIn', data: { person: 'person', signIn: 's', identity: 'person', expiresAt: NOON } },
  { type: 'SignedOut', data: { person: 'person', signIn: 's' } },
  { type: 'NoticesChosen', data: { person: 'person', off: ['token'], language: 'de' } },
  { type: 'MatterDisclosed', data: { reader: 'steward', matter: 'claim', persons: ['person', 'another'] } },
  { type: 'RelinkingMoved', data: { person: 'person', relinking: 'r', by: 'steward', codeHash: 'h', expiresAt: NOON } },
  { type: 'PersonClaimed', data: { identity: 'identity', person: 'person', relinking: 'r' } },
  {
    type: 'RelinkingConfirmed',
    data: { person: 'person', identity: 'identity', by: ['steward', 'other'], effectiveAt: NOON },
  },
  { type: 'RelinkingStopped', data: { person: 'person', by: 'steward' } },
  { type: 'IdentityReplaced', data: { person: 'person', identity: 'identity' } },
  { type: 'MembershipApplied', data: { person: 'person', invitation: 'i' } },
  { type: 'AdmissionSupported', data: { person: 'person', by: 'steward', roles: ['member'] } },
  { type: 'MemberAdmitted', data: { person: 'person', roles: ['member'], as: 'admitted' } },
  { type: 'ApplicationRefused', data: { person: 'person', by: 'steward', reasons: 'sealed' } },
  { type: 'RefusalAppealed', data: { person: 'person', statement: 'sealed' } },
  {
    type: 'SuspensionMoved',
    data: { person: 'person', by: 'steward', ground: 'harassment', reasons: 'sealed', until: NOON, lapsesAt: NOON },
  },
  {
    type: 'MemberSuspended',
    data: {
      person: 'person',
      roles: ['member'],
      by: ['steward', 'other'],
      ground: 'harassment',
      until: NOON,
      appealUntil: NOON,
    },
  },
  { type: 'SuspensionAppealed', data: { person: 'person', statement: 'sealed', rulingUntil: NOON } },
  { type: 'JudgesDrawn', data: { person: 'person', seed: 's', candidates: ['judge'], judges: ['judge'] } },
  { type: 'SuspensionJudged', data: { person: 'person', judge: 'judge', finding: 'upheld', reasons: 'sealed' } },
  { type: 'SuspensionConfirmed', data: { person: 'person', because: 'upheld' } },
  { type: 'MemberReinstated', data: { person: 'person', roles: ['member'], because: 'term-over' } },
  { type: 'StrikingMoved', data: { person: 'person', by: 'steward', because: 'died' } },
  { type: 'StrikingConfirmed', data: { person: 'person', by: 'steward', because: 'died', effectiveAt: NOON } },
  { type: 'StrikingStopped', data: { person: 'person', by: 'steward' } },
  { type: 'MemberLeft', data: { person: 'person', roles: ['member'] } },
  { type: 'MemberExpelled', data: { person: 'person', roles: ['member'], proposal } },
  { type: 'RoleGranted', data: { person: 'person', role: 'keeper', until: NOON, proposal } },
  { type: 'RoleRecalled', data: { person: 'person', role: 'keeper', proposal } },
  { type: 'RoleEnded', data: { person: 'person', role: 'keeper', until: NOON } },
  { type: 'RoleLaidDown', data: { person: 'person', role: 'keeper' } },
  { type: 'OfficeEntered', data: { role: 'keeper', person: 'person' } },
  { type: 'OfficeVacated', data: { role: 'keeper', person: 'person' } },
  { type: 'ImportBegun', data: { import: 'i', by: 'one', digest: 'd' } },
  { type: 'RowsStaged', data: { import: 'i', part: 0, rows: [{ person: 'entered', name: 'sealed' }] } },
  { type: 'ImportProposed', data: { import: 'i', by: 'one', persons: 1, parts: 1, digest: 'd' } },
  { type: 'ImportSupported', data: { import: 'i', by: 'two' } },
  { type: 'ImportConfirmed', data: { import: 'i', by: 'two', entersAt: NOON } },
  { type: 'ImportRejected', data: { import: 'i', by: 'two', reason: 'r' } },
  { type: 'MembersEntered', data: { import: 'i', part: 0, left: 0, members: [{ person: 'entered', name: 'sealed' }] } },
  { type: 'PartyRegistered', data: { party: 'party', kind: 'external', name: 'n' } },
  { type: 'PartyAllied', data: { party: 'party', proposal } },
  { type: 'PartyExpelled', data: { party: 'party', proposal } },
  { type: 'PartyRenamed', data: { party: 'party', name: 'n' } },
  { type: 'PartyRetired', data: { party: 'party' } },
  { type: 'PartyNameProposed', data: { party: 'party', name: 'n', by: 'zara' } },
  { type: 'PartyNameKept', data: { party: 'party' } },
  { type: 'MaterialRenamed', data: { material: 'm', name: 'n' } },
  { type: 'MaterialRenameProposed', data: { material: 'm', name: 'n' } },
  { type: 'MaterialRenameDropped', data: { material: 'm' } },
  { type: 'AffiliateDeclared', data: { party: 'party', affiliate: 'affiliate' } },
  { type: 'AffiliateStruckOff', data: { party: 'party', affiliate: 'affiliate' } },
  {
    type: 'RepresentativeAppointed',
    data: { party: 'party', person: 'person', scope: ['requests'], until: NOON, invitation: 'i' },
  },
  { type: 'RepresentativeRemoved', data: { party: 'party', person: 'person' } },
  {
    type: 'ProposalDrafted',
    data: { proposal, proposer: 'proposer', writtenAgainst: 1, ...words, measure: { kind: 'resolution' } },
  },
  {
    type: 'ProposalRevised',
    data: { proposal, textRevision: 2, admitted: true, writtenAgainst: 1, ...words, measure: { kind: 'resolution' } },
  },
  { type: 'ProposalSubmitted', data: { proposal } },
  { type: 'ProposalAdmitted', data: { proposal, by: 'steward' } },
  { type: 'ProposalFoundInadmissible', data: { proposal, by: 'steward', reason: 'x' } },
  { type: 'ProposalWithdrawn', data: { proposal, admitted: true } },
  { type: 'ProposalTakenOver', data: { proposal, proposer: 'one', before: 'two' } },
  { type: 'RollCorrected', data: { proposal, added: ['missing'], struck: ['struck'] } },
  { type: 'ProposalFrozen', data: { proposal, ...frozen } },
  { type: 'RollSealed', data: { proposal, size: 3, root: 'root', opensAt: NOON } },
  { type: 'VotingOpened', data: { proposal, closesAt: NOON } },
  { type: 'ProposalExpired', data: { proposal, reason: 'NotEnactedInTime', admitted: true } },
  { type: 'ProposalLapsed', data: { proposal, reason: 'EmptyRoll' } },
  { type: 'PollsClosed', data: { proposal } },
  { type: 'VotingExtended', data: { proposal, reason: 'LateSwing', pollsClosedAt: 2, closesAt: NOON } },
  { type: 'AvailabilityWatched', data: { proposal, since: NOON, until: NOON, everyMs: 1, next: NOON } },
  { type: 'AvailabilityConfirmed', data: {} },
  { type: 'VotingClosed', data: { proposal, pollsClosedAt: 2 } },
  { type: 'UnsealingBegan', data: { proposal, round: 1, until: NOON } },
  { type: 'TrusteeKeyBrought', data: brought },
  { type: 'TrusteeKeyReleased', data: { ...brought, privateKey: 's', complete: true } },
  {
    type: 'BallotsUnsealed',
    data: {
      proposal,
      round: 1,
      ballots: [{ voter: 'voter', choice: 'yes', contentKey: 'k' }],
      through: 2,
      complete: true,
    },
  },
  {
    type: 'StationProposed',
    data: { proposal, round: 1, station: 's', name: 'n', officers: ['one', 'two'], steward: 'three' },
  },
  { type: 'StationOpened', data: { proposal, round: 1, station: 's', name: 'n', officers: ['one', 'two'] } },
  { type: 'BatchEntered', data: { ...batch, officer: 'one' } },
  { type: 'BatchAgreed', data: { ...batch, officers: ['one', 'two'] } },
  { type: 'CorrectionEntered', data: { ...batch, officer: 'one', reason: 'r' } },
  { type: 'BatchCorrected', data: { ...batch, officers: ['one', 'two'], reasons: ['r', 's'] } },
  { type: 'MarkStated', data: { proposal, round: 1, voter: 'voter', station: 's', officer: 'one', says: 'marked' } },
  { type: 'VoterMarked', data: { proposal, round: 1, voter: 'voter', station: 's', officers: ['one', 'two'] } },
  { type: 'VoterMarkStruck', data: { proposal, round: 1, voter: 'voter', station: 's', officers: ['one', 'two'] } },
  {
    type: 'ProvisionalBallotCast',
    data: { proposal, round: 1, voter: 'missing', choice: 'secret.x', grounds: 'sealed' },
  },
  {
    type: 'ClaimJudged',
    data: { proposal, round: 1, voter: 'missing', steward: 'one', finding: 'upheld', reason: 'r' },
  },
  {
    type: 'ClaimSettled',
    data: { proposal, round: 1, voter: 'missing', finding: 'upheld', stewards: ['one', 'two'], choice: 'yes' },
  },
  { type: 'RollLaidOpen', data: { proposal, by: 'one', until: NOON, decideBy: NOON, holds: NOON } },
  {
    type: 'ObjectionMade',
    data: { proposal, objection: 'o', by: 'voter', person: 'missing', says: 'missing', grounds: 'sealed' },
  },
  { type: 'ObjectionJudged', data: { proposal, objection: 'o', steward: 'one', finding: 'upheld', reasons: 'sealed' } },
  {
    type: 'ObjectionSettled',
    data: { proposal, objection: 'o', person: 'missing', says: 'missing', finding: 'upheld', stewards: ['one', 'two'] },
  },
  { type: 'CanvassExtended', data: { proposal, reason: 'Outage', canvassUntil: NOON } },
  { type: 'CanvassClosed', data: { proposal, reason: 'Complete' } },
  { type: 'ProposalCertified', data: { proposal, ...certificate } },
  { type: 'ProposalContestable', data: { proposal, until: NOON, outcome: 'passed' } },
  { type: 'ProposalDisputable', data: { proposal, until: NOON } },
  { type: 'ProposalTimelocked', data: { proposal, reason: 'ContestOver', until: NOON, vetoUntil: NOON } },
  { type: 'ProposalReleased', data: { proposal, reason: 'TimelockOver' } },
  { type: 'VetoCast', data: { proposal, guardian: 'goro', ground: 'unlawful', reasons: 'r' } },
  { type: 'ProposalVetoed', data: { proposal, guardians: ['goro'] } },
  { type: 'OverrideVotingOpened', data: { proposal, round: 2, rule, closesAt: NOON } },
  { type: 'VetoUpheld', data: { proposal, outcome: 'NotApproved' } },
  { type: 'ProposalAnnulled', data: { proposal, dispute: 'd', reason: 'Irregularity' } },
  {
    type: 'DisputeOpened',
    data: {
      proposal,
      dispute: 'd',
      round: 1,
      by: 'loser',
      irregularity: 'miscount',
      affected: 3,
      remedy: 'recount',
      reasons: 'sealed',
      arbiters: 3,
      until: NOON,
    },
  },
  {
    type: 'DisputeJoined',
    data: { proposal, dispute: 'd', claim: 'c', by: 'sponsor', affected: 3, reasons: 'sealed', until: NOON },
  },
  {
    type: 'DisputeCorrected',
    data: { proposal, dispute: 'd', claim: 'c', by: 'sponsor', affected: 2, reasons: 'sealed' },
  },
  { type: 'ArbitersDrawn', data: { proposal, dispute: 'd', seed: 's', candidates: ['one', 'two'], arbiters: ['two'] } },
  { type: 'ArbiterReplaced', data: { proposal, dispute: 'd', before: 'two', arbiter: 'one' } },
  { type: 'OpinionGiven', data: { proposal, dispute: 'd', arbiter: 'two', finding: 'upheld', reasons: 'r' } },
  { type: 'DisputeRuled', data: { proposal, dispute: 'd', finding: 'upheld', remedy: 'recount', for: 1, against: 0 } },
  { type: 'RulingExtended', data: { proposal, dispute: 'd', reason: 'Outage', until: NOON } },
  { type: 'DisputeLapsed', data: { proposal, dispute: 'd', reason: 'NoRuling', resumes: NOON } },
  {
    type: 'VoteRecounted',
    data: {
      proposal,
      dispute: 'd',
      recounted: { yes: 1, no: 0, abstain: 0, roll: 3, outcome: 'passed' },
      agrees: true,
      annuls: false,
      resumes: NOON,
    },
  },
  { type: 'ProposalEnacted', data: { proposal, charterRevision: 2 } },
  { type: 'EnactmentFailed', data: { proposal, cause: 'RoleNotHeld' } },
  { type: 'ProposalSuperseded', data: { proposal, touched: 'rules', movedTo: 2 } },
  { type: 'ProposalNeedsRebase', data: { proposal, touched: 'rules', movedTo: 2 } },
  { type: 'ProposalRebased', data: { proposal, writtenAgainst: 2, ...words, measure: { kind: 'resolution' } } },
  { type: 'ProposalSponsored', data: { proposal, sponsor: 'sponsor', textRevision: 1 } },
  { type: 'SponsorshipWithdrawn', data: { proposal, sponsor: 'sponsor', textRevision: 1 } },
  { type: 'SponsorsReached', data: { proposal, textRevision: 1, sponsors: 3 } },
  { type: 'ContributionEntered', data: { proposal, person: 'person', kind: 'comment', id: 'c' } },
  { type: 'CommentMade', data: { ...comment, text: 'sealed', replyTo: 'another' } },
  { type: 'CommentEdited', data: { ...comment, text: 'sealed' } },
  { type: 'CommentWithdrawn', data: comment },
  { type: 'CommentHidden', data: ruled },
  { type: 'HidingAppealed', data: { ...comment, statement: 'sealed' } },
  { type: 'HidingUpheld', data: ruled },
  { type: 'CommentRestored', data: ruled },
  { type: 'AmendmentProposed', data: { ...amendment, against: 1, ...words, measure: { kind: 'resolution' } } },
  { type: 'AmendmentWithdrawn', data: amendment },
  { type: 'AmendmentRejected', data: { ...amendment, reason: 'sealed' } },
  { type: 'DelegationGiven', data: { person: 'voter', to: 'delegate', scope: 'all', named: false } },
  { type: 'DelegationRevoked', data: { person: 'voter', to: 'delegate', scope: 'all', named: false } },
  {
    type: 'UndertakingsListed',
    data: {
      person: 'person',
      endedAt: 1,
      left: true,
      proposals: [proposal],
      delegations: [{ person: 'owner', scope: 'all', to: 'person', keeps: true }],
    },
  },
  { type: 'HearingsListed', data: { person: 'person', vacatedAt: 1, hearings: [{ proposal, dispute: 'd' }] } },
  {
    type: 'AlarmEscalated',
    data: {
      incident: 'i',
      kind: 'leak',
      to: 'officers',
      escalatesTo: 'members',
      by: 'raiser',
      contacts: [],
      raisedAt: NOON,
    },
  },
  { type: 'UndertakingSettled', data: { undertaking: proposal } },
  { type: 'BallotCast', data: { proposal, round: 1, voter: 'voter', choice: 'yes', replaces: 0 } },
  { type: 'BallotWithdrawn', data: { proposal, round: 1, voter: 'voter', choice: 'yes' } },
  { type: 'MaterialRegistered', data: { material: 'm', name: 'n', wasteCode: '150102' } },
  {
    type: 'LotRegistered',
    data: {
      lot: 'lot',
      material: 'm',
      quantity: { amount: '1', unit: 'KGM' },
      method: 'weighed',
      instrument: 'scale',
      ticket: 'k',
      owner: 'owner',
      custodian: 'custodian',
      location: 'yard',
      provenance: 'quay',
      model: 'segregated',
    },
  },
  { type: 'CustodyOffered', data: { ...ends, expiresAt: NOON } },
  { type: 'TransferConfirmed', data: { ...ends, by: 'witness' } },
  { type: 'OfferAccepted', data: { ...ends, location: 'yard' } },
  { type: 'OfferDeclined', data: ends },
  { type: 'OfferWithdrawn', data: ends },
  { type: 'OfferLapsed', data: ends },
  {
    type: 'StayJudged',
    data: {
      lot: 'lot',
      material: 'm',
      custodian: 'custodian',
      owner: 'owner',
      since: NOON,
      clauses: [{ protocol: 'p', clause: 'c', words: 'w' }],
    },
  },
  { type: 'MaterialRequested', data: { ...asked, material: 'm', purpose: 'x' } },
  { type: 'RequestDeclined', data: asked },
  { type: 'RequestWithdrawn', data: asked },
  { type: 'RequestLapsed', data: { ...asked, because: { protocol: 'p', charterRevision: 2, clauses: ['c'] } } },
  {
    type: 'CustodyEntrusted',
    data: { lot: 'lot', material: 'm', owner: 'owner', person: 'person', community: 'community', because: 'ended' },
  },
  {
    type: 'CustodyReturned',
    data: { lot: 'lot', material: 'm', owner: 'owner', person: 'person', community: 'community' },
  },
  {
    type: 'TrustSettled',
    data: { lot: 'lot', material: 'm', owner: 'owner', custodian: 'custodian', person: 'person' },
  },
  {
    type: 'OwnershipGivenUp',
    data: { lot: 'lot', material: 'm', custodian: 'custodian', person: 'person', community: 'community' },
  },
  { type: 'HoldingsListed', data: { person: 'person', changedAt: 1, lots: ['lot'] } },
  {
    type: 'Grandfathered',
    data: {
      protocol: 'p',
      charterRevision: 2,
      enactedAt: 1,
      holdings: [{ lot: 'lot', material: 'm', party: 'holding', as: 'owner', clauses: ['c'] }],
      offers: [],
      requests: [],
    },
  },
  {
    type: 'TakingReserved',
    data: { party: 'party', lot: 'lot', transfer: 't', material: 'm', mass: { amount: '1', unit: 'KGM' }, until: NOON },
  },
  {
    type: 'RationReserved',
    data: {
      party: 'party',
      lot: 'lot',
      transfer: 't',
      material: 'm',
      quantity: { amount: '1', unit: 'H87' },
      until: NOON,
    },
  },
  {
    type: 'TakingCorrected',
    data: { party: 'party', lot: 'lot', transfer: 't', change: { amount: '-1', unit: 'KGM' } },
  },
  { type: 'TakingSettled', data: { party: 'party', lot: 'lot', transfer: 't', at: NOON } },
  { type: 'OverdueNoted', data: { party: 'party', lot: 'lot', clauses: [{ protocol: 'p', clause: 'c' }] } },
  { type: 'ReportOwed', data: { ...duty, due: NOON } },
  { type: 'ReportFiled', data: { ...duty, statement: 'x', due: NOON } },
  { type: 'ReportFellDue', data: { ...duty, due: NOON } },
  { type: 'ReportMissed', data: { ...duty, due: NOON } },
  {
    type: 'YieldEntered',
    data: {
      protocol: 'p',
      clause: 'c',
      mass: { amount: '1', unit: 'KGM' },
      day: '2147-06-21',
      since: 2,
      source: 'lot',
    },
  },
  { type: 'AttemptNoted', data: { party: 'party', attempt: 'a', at: NOON } },
  {
    type: 'SiphonAttempted',
    data: { ...refused, kind: 'automatic', act: 'acceptance', party: 'party', transfer: 't', passes: 'custody' },
  },
  {
    type: 'OfferDenied',
    data: { ...refused, from: 'from', intendedReceiver: 'receiver', passes: 'custody', request: 'r' },
  },
  { type: 'EvidenceFiled', data: { hash: 'h', size: 1, mediaType: 'text/plain', by: 'filer' } },
  {
    type: 'SabotageReported',
    data: {
      sabotage: 's',
      facility: 'facility',
      reporter: 'reporter',
      statement: 'sealed',
      evidence: ['h'],
      occurredAt: NOON,
      needed: 2,
    },
  },
  { type: 'SabotageEvidenceAdded', data: { sabotage: 's', facility: 'facility', by: 'witness', evidence: [] } },
  { type: 'SabotageCorroborated', data: { sabotage: 's', facility: 'facility', by: 'witness', statement: 'sealed' } },
  { type: 'SabotageConfirmed', data: { sabotage: 's', facility: 'facility', k: 2 } },
  { type: 'NoticeServed', data: { notice: 'n', kind: 'arbiter', subject: 'd', person: 'person', by: 'smtp' } },
  {
    type: 'NoticeFailed',
    data: { notice: 'n', kind: 'arbiter', subject: 'd', person: 'person', cause: '550', contact: 'contact' },
  },
  {
    type: 'NoticesSent',
    data: {
      notice: 'n',
      kind: 'arbiter',
      subject: 'd',
      sent: 1,
      failed: 1,
      by: 'smtp',
      rest: [{ notice: 'n', due: NOON, owed: { kind: 'arbiter', subject: 'd', since: NOON, persons: ['other'] } }],
    },
  },
  { type: 'CalendarAddressGiven', data: { person: 'person', address: 'a', codeHash: 'h', label: 'sealed' } },
  { type: 'CalendarAddressRevoked', data: { person: 'person', address: 'a' } },
  { type: 'PostHeld', data: { by: 'replica', until: NOON } },
];

test('exactly one tour says who may see each type of event', () => {
  const stated = TOURS.flatMap(({ sight, checkedElsewhere = [] }) => [...Object.keys(sight), ...checkedElsewhere]);
  expect(stated.toSorted()).toEqual(catalogue.types().toSorted());
});

test('every event that its tour cannot cause has an example', () => {
  const notCaused = TOURS.flatMap((tour) => tour.notCaused ?? []);
  expect(notCaused.filter((type) => !EXAMPLES.some((example) => example.type === type))).toEqual([]);
});

test.each(EXAMPLES)('$type is shown to the readers that its tour names, and to nobody else', (event) => {
  const { parties = [], persons = [] } = audienceIn(SIGHT, event);
  expect(Object.keys(event.data)).toEqual(expect.arrayContaining([...parties, ...persons]));
  expect(visibilityFaults(event)).toEqual([]);
});
