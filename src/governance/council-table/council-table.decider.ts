// Decides on the record of a vote at the council's table. Once the marks that councillors have confirmed as their own
// decide it, it becomes an ordinary vote that is already over.
import { communityRejections, isInForce, isMember } from '#community';
import { type Act, type Decision, type Fold, type Instant, accept, after, decider, defined, refuse } from '#kernel';
import { blockingDisputes, type Disputes } from '../disputes/dispute.ts';
import { longerDuration } from '../proposal-state/earliest-start.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { type ExistingProposal, type Proposal, type RollSummary, proposalFold } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import {
  RECORDABLE_STATES,
  type TableVote,
  type TableVoteEvent,
  awaitsWitnesses,
  canStillBeDisowned,
  listStandingVotes,
  markOf,
  isSettledBy,
} from '../proposal-state/table-vote.ts';
import {
  type FreezeContext,
  type TermsInput,
  type VotingTerms,
  fixTerms,
  outageTermsFor,
} from '../proposals/freezing.ts';
import { checkBody } from '../room/notice.ts';
import { mayWrite } from '../sessions/minutes/minutes.ts';
import { sessionRejections } from '../sessions/rejections.ts';
import type { BallotEvent } from '../voting/ballot.events.ts';
import { ballotRejections } from '../voting/rejections.ts';
import {
  ConfirmCouncilVote,
  DisownCouncilVote,
  RecordCouncilVote,
  TakeBackCouncilVote,
} from './council-table.commands.ts';
import {
  areSamePeople,
  checkMarks,
  checkPowersThen,
  type Council,
  type TableMeeting,
  whyMeetingTakesNoRecord,
  listTimesHeld,
} from '../sessions/records/meeting.ts';
import { tableRejections } from '../sessions/records/rejections.ts';
import { checkWitness } from '../sessions/records/standing.ts';

type TableEvent = TableVoteEvent | ProposalEvent | BallotEvent;

interface Context extends FreezeContext, Act {
  readonly table: TableVote | undefined;
  readonly meeting: TableMeeting | undefined;
  /** The council that met. `councillors` is today's. */
  readonly met: Council;
  readonly disputes: Disputes;
  /** The seal of the next round's roll, if that is these people. */
  readonly sealRoll: (roll: readonly string[]) => RollSummary;
}

function tableTerms({ rules }: TermsInput, session: string, now: Instant): VotingTerms {
  const wait = longerDuration(rules.contest?.ordinary, rules.contest?.close ?? {});
  return {
    opensAt: now,
    // The polls close in the same append. Until then, its ballots must not count as late.
    closesAt: after(now, { minutes: 1 }),
    room: session,
    atTable: true,
    ...outageTermsFor(rules, now, after(now, wait)),
  };
}

/** The freeze that a record would lead to, or why the council cannot decide this at that meeting. */
function freezeAtTable(present: ExistingProposal, session: string, context: Context): Decision<ProposalEvent> {
  const { charter, meeting, met, now } = context;
  if (!isInForce(charter)) return refuse(communityRejections.CommunityNotInForce());
  const fault =
    whyMeetingTakesNoRecord(meeting, charter.rules, now) ??
    checkBody(present.text, { decidedBy: 'council' }) ??
    checkPowersThen(met, present.text.measure.kind);
  if (fault) return refuse(fault);
  return fixTerms(present, { ...context, councillors: met.councillors }, (asked) => tableTerms(asked, session, now));
}

function countAtTable(
  present: ExistingProposal,
  table: TableVote,
  enteredBy: readonly [string, string],
  context: Context,
): Decision<TableEvent> {
  const { proposal, round, session } = table;
  const { sealRoll, now } = context;
  const roll = table.votes.map(({ person }) => person);
  const freeze = freezeAtTable(present, session, { ...context, met: { ...context.met, councillors: roll } });
  if (!freeze.accepted) return freeze;
  // Nobody admits their own proposal, and at most one of the two wrote it.
  const admitter = enteredBy[1] === present.proposer ? enteredBy[0] : enteredBy[1];
  const admission: ProposalEvent[] =
    present.status === 'deliberation' ? [] : [{ type: 'ProposalAdmitted', data: { proposal, by: admitter } }];
  const ballots = listStandingVotes(table).map(({ person: voter, vote: choice }): BallotEvent => ({
    type: 'BallotCast',
    data: { proposal, round, voter, choice, enteredBy, atTable: true },
  }));
  return accept<TableEvent>(
    ...admission,
    ...freeze.events,
    { type: 'RollSealed', data: { proposal, ...sealRoll(roll), opensAt: now } },
    { type: 'VotingOpened', data: { proposal, closesAt: after(now, { minutes: 1 }), inRoom: true } },
    ...ballots,
    { type: 'PollsClosed', data: { proposal, early: true, atTable: true } },
  );
}

/** Runs `decide` if this is the proposal's record, and it waits for witnesses or is counted but not yet final. */
function withOpenRecord(
  record: string,
  state: Proposal,
  { table, disputes, now, onBehalfOf }: Context,
  decide: (table: TableVote, present: ExistingProposal) => Decision<TableEvent>,
): Decision<TableEvent> {
  if (state.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
  if (onBehalfOf !== undefined) return refuse(ballotRejections.VotesInOwnName());
  if (table?.record !== record) return refuse(tableRejections.RecordChanged());
  if (awaitsWitnesses(table, state.status, state)) return decide(table, state);
  if (table.state !== 'counted' || table.round !== state.round || !state.frozen)
    return refuse(tableRejections.RecordChanged());
  const isBeingRemedied = blockingDisputes(disputes, state.round).some(({ status }) => status === 'upheld');
  if (!state.certificate || isBeingRemedied) return refuse(proposalRejections.WrongPhase({ phase: state.status }));
  return canStillBeDisowned(state.status, state.contestableUntil, now)
    ? decide(table, state)
    : refuse(tableRejections.RecordIsFinal());
}

const signedBy = ({ proposal, round }: TableVote, by: string) => ({ proposal, round, by });

export const councilTableDecider = decider<TableEvent, Proposal>()({
  ...(proposalFold as Fold<TableEvent, Proposal>),
  decide: {
    RecordCouncilVote(command: RecordCouncilVote, state, context: Context): Decision<TableEvent> {
      const { proposal, session, item } = command;
      const { meeting, met, councillors = [], actor: by, newId } = context;
      if (state.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      const { status: phase, textRevision, round } = state;
      if (!RECORDABLE_STATES.includes(phase))
        return refuse(proposalRejections.WrongPhase({ phase, needed: RECORDABLE_STATES }));
      if (meeting && !mayWrite(meeting.session, context)) return refuse(tableRejections.MayNotRecordVote());
      if (command.textRevision !== textRevision) return refuse(proposalRejections.TextChanged({ textRevision }));
      const freeze = freezeAtTable(state, session, context);
      if (!freeze.accepted) return freeze;
      if (item !== undefined && !meeting?.items.includes(item)) return refuse(sessionRejections.NoSuchItem());
      const votes = command.votes
        .map(({ person, vote }) => ({ person, vote }))
        .toSorted((a, b) => (a.person < b.person ? -1 : 1));
      const fault = checkMarks(votes, met.councillors, councillors);
      if (fault) return refuse(fault);
      const [heldAt] = listTimesHeld((meeting as TableMeeting).session);
      const data = { proposal, round: round + 1, by, record: newId(), session, heldAt, textRevision, votes };
      const inOffice = areSamePeople(met.councillors, councillors) ? undefined : councillors;
      return accept({ type: 'CouncilVoteRecorded', data: { ...data, ...defined({ item, inOffice }) } });
    },

    ConfirmCouncilVote({ record }: ConfirmCouncilVote, state, context: Context): Decision<TableEvent> {
      const { membership, actor } = context;
      return withOpenRecord(record, state, context, (table, present) => {
        const fault = checkWitness(table, actor);
        if (fault) return refuse(fault);
        if (!isMember(membership)) return refuse(communityRejections.MembersOnly());
        const settles = table.state === 'waiting' && isSettledBy(table, [...table.witnesses, actor]);
        const confirmed: TableEvent = { type: 'CouncilVoteConfirmed', data: { ...signedBy(table, actor), settles } };
        if (table.state === 'counted') return accept(confirmed);
        // A record that could no longer be counted takes no confirmation.
        const count = countAtTable(present, table, [table.witnesses[0] ?? actor, actor], context);
        if (!count.accepted) return count;
        return settles ? accept(confirmed, ...count.events) : accept(confirmed);
      });
    },

    /** Before the count, a record falls if the other marks cannot settle it. After the count, this is only a note. */
    DisownCouncilVote({ record }: DisownCouncilVote, state, context: Context): Decision<TableEvent> {
      const { actor } = context;
      return withOpenRecord(record, state, context, (table) => {
        if (!markOf(table, actor)) return refuse(tableRejections.NotAtTheTable());
        const answered = [...table.disownedBy, ...(table.state === 'counted' ? table.witnesses : [])];
        if (answered.includes(actor)) return refuse(tableRejections.RecordAnsweredAlready());
        const others = table.votes.flatMap(({ person }) => ([...answered, actor].includes(person) ? [] : person));
        const fallen = table.state === 'waiting' && !isSettledBy(table, others) && { overturns: true as const };
        return accept({ type: 'CouncilVoteDisowned', data: { ...signedBy(table, actor), ...fallen } });
      });
    },

    TakeBackCouncilVote({ record }: TakeBackCouncilVote, state, context: Context): Decision<TableEvent> {
      return withOpenRecord(record, state, context, (table) => {
        if (table.recordedBy !== context.actor) return refuse(tableRejections.NotTheRecorder());
        if (table.state === 'counted') return refuse(tableRejections.RecordIsFinal());
        return accept({ type: 'CouncilVoteTakenBack', data: signedBy(table, context.actor) });
      });
    },
  },
});
