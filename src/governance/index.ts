// Governance: proposals, ballots, and the enactment of proposals that pass. Lists only what other areas use.
export { toCalendarEntries, type Deadline } from './calendar/deadline.words.ts';
export { holdersPathOf, listTermEnds, termDeadlines } from './calendar/terms.ts';
export { decryptBallotBox, readBallotBox, tallyBallotBox, type BallotBox } from './counting/counting.ts';
export { drawSecretOf } from './counting/draw-secrets.ts';
export { closeResultContestPeriodOf } from './counting/enactment-delays.ts';
export { findEarliestStart } from './proposal-state/earliest-start.ts';
export { countingRegistry } from './counting/index.ts';
export { recountInquiry, type Recount, type RecountQuery } from './counting/recount.ts';
export {
  delegatorsLeftWithout,
  ignoresDelegations,
  listCurrentDelegations,
  listLostDelegations,
  type DelegationShown,
  type DelegationTables,
  type LostDelegation,
} from './delegation/delegation.queries.ts';
export { proxyScope } from './delegation/delegation.ts';
export { delegationsView } from './delegation/delegation.view.ts';
export { delegationRegistry } from './delegation/index.ts';
export { summariseDelegatedVotes } from './delegation/loads.ts';
export { amendmentsAwaiting, type AmendmentTables, type AwaitedAmendment } from './deliberation/amendments.queries.ts';
export { amendmentsView } from './deliberation/amendments.view.ts';
export {
  currentAttachmentIds,
  findAttachment,
  listAttachments,
  maySeeAttachments,
} from './deliberation/attachments.queries.ts';
export {
  COMMENTS_PER_PAGE,
  listAppealsForSteward,
  listRepliesTo,
  listUnanswered,
  type AwaitedAppeal,
  type CommentTables,
} from './deliberation/comments.queries.ts';
export type { CommentEvent } from './deliberation/comment.ts';
export { commentsView } from './deliberation/comments.view.ts';
export { deliberationRegistry } from './deliberation/index.ts';
export { diffPassages } from './deliberation/text-diff.ts';
export { listProtocolVersions, type ProtocolTextRow, type TextTables } from './deliberation/texts.queries.ts';
export { protocolTextKey, textKey, textsView } from './deliberation/texts.view.ts';
export { departureRegistry } from './departure/index.ts';
export type { UndertakingsEvent } from './departure/undertakings.ts';
export {
  undertakingKeyOf,
  undertakingSettledEvent,
  type UndertakingEvent,
} from './proposal-state/undertaking.events.ts';
export {
  disputesStream,
  FINDINGS,
  JUDGE_ROLES,
  type Bench,
  type DisputeEvent,
  type DrawPool,
  type Finding,
  type Irregularity,
  type JudgeRole,
  type Remedy,
} from './disputes/dispute.events.ts';
export { disputes } from './disputes/dispute.ts';
export {
  claimantsOf,
  disputesView,
  listDisputesAwaitingOpinion,
  listDisputeWordings,
  type AwaitedDispute,
  type DisputeTables,
} from './disputes/dispute.view.ts';
export { disputesRegistry } from './disputes/index.ts';
export {
  candidatesIn,
  createRoleCheck,
  loadCandidatesAt,
  loadCandidatesForNames,
  NO_CANDIDATES,
} from './disputes/panel.context.ts';
export {
  answerDeadline,
  checkNames,
  drawPanel,
  fillSeats,
  findSuccessor,
  panelRejections,
  planPanel,
  roleRequiredOf,
  type Candidates,
  type DrawTerms,
  type Holds,
} from './disputes/panel.ts';
export { disputeRejections } from './disputes/rejections.ts';
export { enactmentRegistry } from './enactment/index.ts';
export { mandatesRegistry } from './mandates/index.ts';
export { mandateDeadlines } from './mandates/mandate.deadlines.ts';
export { activeBarriers, type BarrierRow } from './mandates/mandates.queries.ts';
export { mandatesView } from './mandates/mandates.view.ts';
export { paperVotesRegistry } from './paper-votes/index.ts';
export type { ObjectionEvent } from './paper-votes/objections.ts';
export {
  listBatchesToCount,
  listClaimsToRuleOn,
  listObjectionsToRuleOn,
  listStationsToConfirm,
  type AwaitedBatch,
  type AwaitedClaim,
  type AwaitedObjection,
  type AwaitedStation,
} from './paper-votes/paper-votes.queries.ts';
export type { PollingEvent } from './paper-votes/paper-votes.events.ts';
export { pollingView, type ClaimState, type PollingTables } from './paper-votes/paper-votes.view.ts';
export { pollsRegistry } from './polls/index.ts';
export type { PollTables } from './polls/polls.queries.ts';
export { pollsView } from './polls/polls.view.ts';
export { privacyRegistry } from './privacy/index.ts';
export { trusteesView, votesAwaitingKey, type AwaitedKey, type TrusteeTables } from './privacy/trustees.view.ts';
export type { UnsealingEvent } from './privacy/unsealing.ts';
export type { Certificate, Counted, Extended } from './proposal-state/certificate.ts';
export { allowedChoicesFor, canonicalChoice } from './proposal-state/choice.ts';
export { generateTitle, hasGeneratedTitle, inMood, type NameOf } from './proposal-state/generated-titles.ts';
export { isVoterOrSubject } from './proposal-state/involvement.ts';
export { findCopiedProposal } from './proposal-state/origin.ts';
export { isKeptToMembers } from './sessions/kept-to-members.ts';
export { PENDING_STATES, type ProposalState } from './proposal-state/machine.ts';
export {
  decidedTextOf,
  ELECTION_METHODS,
  isElection,
  partiesAndMaterialsIn,
  partiesConcernedBy,
  personsConcernedBy,
  sharedTermOf,
  type ElectionMethod,
  type Measure,
  type Option,
  type ProposedText,
  type SingleMeasure,
} from './proposal-state/measure.ts';
export { titleLookup, withCandidatesNamed } from './proposal-state/option-labels.ts';
export { expectedPrivacyOf } from './proposal-state/privacy.ts';
export { winnersOf } from './proposal-state/seats.ts';
export type { ProposalEvent } from './proposal-state/proposal.events.ts';
export {
  proposerMayFreezeFrom,
  lastCertifiedVote,
  proposalFold,
  proposalStream,
  type CertifiedVote,
} from './proposal-state/proposal.ts';
export { proposalRejections } from './proposal-state/rejections.ts';
export {
  CLOCK_KINDS,
  nextDeadlineOf,
  proposalsUnderWay,
  upcomingExpiries,
  type Clock,
  type ClockKind,
} from './proposals/clocks.ts';
export { proposalsRegistry } from './proposals/index.ts';
export { MAX_REFERENCES } from './proposals/text-checks.ts';
export { ballotDeadlines, listVisibleDeadlines } from './proposals/proposal.deadlines.ts';
export {
  awaitsBallot,
  isInvolvedInProposal,
  ownProposalsAwaitingFreeze,
  proposalsAwaitingAdmission,
  proposalsAwaitingRebase,
  proposalsAwaitingTakeover,
  protocolsEndingSoon,
  votesAwaitingBallot,
  type AwaitedBallot,
  type EndingProtocol,
  type OwnFreeze,
} from './protocol-status/awaiting.queries.ts';
export {
  barriersCovering,
  listDatedBindings,
  protocolsCovering,
  type BindingProtocol,
  type DatedBinding,
  type StandingBarrier,
} from './protocol-status/binding.queries.ts';
export { findLatestTableVote, isVoidedAtTable, listProtocolBindings } from './protocol-status/council.queries.ts';
export {
  findTimeInForce,
  listCoursesUnderWay,
  listInForce,
  listProposedProtocols,
  listProtocolCourses,
  listProtocolPhases,
  listRunsInForce,
  PROTOCOL_STATES,
  type ProtocolCourse,
  type ProtocolState,
  findPhaseAt,
} from './protocol-status/courses.queries.ts';
export {
  courseKey,
  materialsCoveredBy,
  materialsKeptBy,
  type CourseRef,
  type Materials,
  type Phase,
  ENACTED_STATES,
} from './protocol-status/courses.rows.ts';
export type { DecidedVote } from './protocol-status/decided.queries.ts';
export { withNamesInTitles } from './protocol-status/named-proposals.ts';
export {
  findTitleAt,
  findVisibleProposal,
  isOnProposalRoll,
  isVotingOpen,
  listProposals,
  type GovernanceTables,
  type ProposalRow,
} from './protocol-status/protocol-status.queries.ts';
export {
  findEnforcedProtocol,
  listProtocolsByState,
  STATE_FILTERS,
  type ProtocolWithState,
  type StateFilter,
} from './protocol-status/protocols.queries.ts';
export type { Milestone, SuspendedClause } from './protocol-status/protocol-status.tables.ts';
export { protocolStatusView } from './protocol-status/protocol-status.view.ts';
export {
  findResultTime,
  countVotes,
  findTitleVotedOn,
  listCertifiedRounds,
  type VoteCount,
} from './protocol-status/votes.queries.ts';
export { sessionsRegistry } from './sessions/index.ts';
export { sessionKindsCallableBy } from './sessions/possible.ts';
export { buildMinutes, type Minutes, type SourceEvent } from './sessions/minutes/document.ts';
export type { MinutesEvent } from './sessions/minutes/minutes.events.ts';
export { createSourceReader } from './sessions/minutes/minutes.inquiry.ts';
export { findInvited, listAgendaTitles } from './sessions/minutes/minutes.queries.ts';
export type { TermsOfVotes } from './sessions/paper/annex.ts';
export { createVoice, lineAsText } from './sessions/paper/line.ts';
export { composePaper, titleOfPassage, type CountedMinutes } from './sessions/paper/paper.ts';
export { grantsTo } from './proposal-state/seats.ts';
export { describeVoteResult } from './sessions/paper/results.ts';
export { sessionDeadlines } from './sessions/session.deadlines.ts';
export { SESSION_KINDS, SESSIONS_STREAM, type SessionEvent } from './sessions/session.events.ts';
export {
  upcomingSessions,
  sessionsToAttend,
  type AwaitedSession,
  type SessionTables,
} from './sessions/sessions.queries.ts';
export { sessionsView } from './sessions/sessions.view.ts';
export { listCouncilVotes, type CouncilVote } from './council-table/council-votes.queries.ts';
export {
  findRecordInPlaceOf,
  listLapsedRecords,
  TIME_TO_TELL,
  whyRecordLapsed,
  type RecordTables,
} from './sessions/records/standing.ts';
export type { AgreementShown } from './sessions/records/tasks.queries.ts';
export { councilTableRegistry } from './council-table/index.ts';
export {
  evolveTableVote,
  isSettledBy,
  isTableVoteEvent,
  listStandingVotes,
  TABLE_MARKS,
  tookPart,
  MIN_WITNESSES,
  type TableMark,
  type TableVote,
  type TableVoteEvent,
} from './proposal-state/table-vote.ts';
export { findRepeatedDecision } from './protocol-status/repeats.queries.ts';
export { findEarlierRival, isOvertakenWhileWaiting, UNDER_WAY } from './protocol-status/rivals.queries.ts';
export { PRESENCE_EVENTS } from './sessions/minutes/attendee.ts';
export { paperWordsIn } from './sessions/paper/paper.words.ts';
export { roomRegistry } from './room/index.ts';
export { findListingTime } from './room/notice.ts';
export { findRoomVotesStart } from './protocol-status/charter-changes.rows.ts';
export { listAnnounced, listVotingMeetings, type RoomTables } from './room/room.queries.ts';
export { showOfHandsRegistry } from './show-of-hands/index.ts';
export { awaitsShowOfHands } from './show-of-hands/show-of-hands.queries.ts';
export { suspensionsRegistry } from './suspensions/index.ts';
export type { BallotEvent } from './voting/ballot.events.ts';
export type { Election } from './voting/election.ts';
export { votingRegistry } from './voting/index.ts';
export type { MarkEvent } from './voting/paper-mark.ts';
export { presenceKey } from './voting/presence.rows.ts';
export type { ReminderEvent } from './voting/reminder.ts';
export { toCertificateCounts } from './voting/result.ts';
export { voteKey } from './voting/vote-key.ts';
export { readRoll } from './voting/roll.ts';
export { FRACTION, parseRuleParts, THRESHOLD } from './voting/rule-asked.ts';
export { newPrivateKey, publicKeyOf, sealBallot, type Sealing } from './voting/sealing.ts';
export { BALLOTS_KEY } from './voting/secrecy.ts';
export { toldOutcomeOf } from './proposal-state/certificate.ts';
