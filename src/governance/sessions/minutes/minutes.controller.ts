// Routes for agreements, and for writing minutes, approving them and objecting to them.
import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import { IsIn } from 'class-validator';
import { communityView } from '#community';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  LogReader,
  momentOf,
  notFound,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  ServiceClock,
  timeDependentAnswer,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { mapPage, toListOptions } from '#runtime';
import { Doc, Optional } from '#validation';
import { protocolStatusView } from '../../protocol-status/protocol-status.view.ts';
import { showAgreement, type AgreementShown } from '../records/tasks.queries.ts';
import { agreementRow, minutesRow } from '../session.schemas.ts';
import { sessionsView } from '../sessions.view.ts';
import {
  ApproveMinutes,
  BeginMinutesAfterwards,
  CorrectAgreement,
  CorrectAttendance,
  CorrectSessionItem,
  CorrectSessionTitle,
  EnterPastSession,
  NameSecretary,
  ObjectToMinutes,
  RecordAgreement,
  StrikeAgreement,
  TickAgreement,
  WithdrawMinutesObjection,
} from './minutes.commands.ts';
import { findVisibleAgreement, listAgreements, withStanding, type AgreementRow } from './minutes.queries.ts';
import { AGREEMENT_STATES, type AgreementState } from './minutes.rows.ts';

class AgreementFilter extends Paging {
  @Doc('Only agreements in this state.')
  @Optional()
  @IsIn(AGREEMENT_STATES)
  readonly state?: AgreementState;
}

const NOT_WRITING = ['NoSuchSession', 'MayNotConvene', 'SessionNotOpen', 'MinutesAreApproved'];
const BAD_TERMS = ['DueBeforeSession', 'DoerIsNoMember', 'NotAnEarlierAgreement'];

/** A record lapses by time alone, so an answer that tells of it must not be cached. */
const canLapse = ({ vote }: AgreementShown): boolean => vote === 'unconfirmed' || vote === 'lapsed';

@Controller()
export class MinutesController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {}

  @Post('sessions/:session/agreements')
  @ForLinkedPersons()
  @Describes(
    'Record what a session agreed',
    'For its chairs and its secretary, from its opening until its minutes are approved. An agreement is on ' +
      'record, but nothing is enforced by it.',
  )
  @Creates()
  @Rejects(...NOT_WRITING, 'NoSuchItem', 'TooManyAgreements', 'NoSuchRecordedVote', ...BAD_TERMS)
  record(@Command(RecordAgreement) command: RecordAgreement, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('sessions/:session/agreements/:agreement')
  @ForLinkedPersons()
  @Describes('Correct an agreement', 'Replaces all its terms, until its minutes are approved.')
  @Rejects(...NOT_WRITING, 'NoSuchAgreement', 'AgreementUnchanged', ...BAD_TERMS)
  correct(@Command(CorrectAgreement) command: CorrectAgreement, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete('sessions/:session/agreements/:agreement')
  @ForLinkedPersons()
  @Describes('Strike out an agreement', 'For one that was recorded by mistake, until its minutes are approved.')
  @Rejects(...NOT_WRITING, 'NoSuchAgreement')
  strike(@Command(StrikeAgreement) command: StrikeAgreement, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('sessions/:session/agreements/:agreement/done')
  @ForLinkedPersons()
  @Describes('Tick an agreement as done', 'For the member who does it, and for stewards.')
  @Rejects('NoSuchAgreement', 'NotYoursToTick', 'NothingToTick')
  tick(@Command(TickAgreement) command: TickAgreement, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('sessions/past')
  @ForLinkedPersons()
  @Describes(
    'Enter a past session with its agreements',
    'For stewards. It is marked as entered afterwards, has no attendance and notifies nobody.',
  )
  @Creates()
  @Rejects('CommunityNotInForce', 'MayNotConvene', 'NotInThePast', 'NoCouncil')
  enter(@Command(EnterPastSession) command: EnterPastSession, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('sessions/:session/secretary')
  @ForLinkedPersons()
  @Describes(
    'Name the member who takes the minutes',
    'For stewards. The secretary writes the minutes, and can open and close an ordinary session.',
  )
  @Rejects('NoSuchSession', 'MayNotConvene', 'MinutesAreApproved', 'SecretaryIsNoMember', 'DoesNotRepeat')
  nameSecretary(@Command(NameSecretary) command: NameSecretary, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('sessions/:session/late-minutes')
  @ForLinkedPersons()
  @Describes(
    'Begin the minutes of a session that nobody opened',
    'For its chairs and its secretary. The session becomes `closed`, and its minutes are marked as entered afterwards.',
  )
  @Rejects('NoSuchSession', 'MayNotConvene', 'WasNotLeftUnopened')
  beginAfterwards(@Command(BeginMinutesAfterwards) command: BeginMinutesAfterwards, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('sessions/:session/title')
  @ForLinkedPersons()
  @Describes(
    'Correct a session’s title',
    'For its chairs and its secretary, until the minutes are approved. Once there are minutes, they mark the change.',
  )
  @Rejects('NoSuchSession', 'MayNotConvene', 'MinutesAreApproved')
  correctTitle(@Command(CorrectSessionTitle) command: CorrectSessionTitle, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('sessions/:session/items/:itemId/wording')
  @ForLinkedPersons()
  @Describes(
    'Correct the words of an agenda item',
    'For the session’s chairs and its secretary, until the minutes are approved. The item cannot be a proposal.',
  )
  @Rejects('NoSuchSession', 'MayNotConvene', 'MinutesAreApproved', 'NoSuchItem')
  correctItem(@Command(CorrectSessionItem) command: CorrectSessionItem, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('sessions/:session/attendees/:person')
  @ForLinkedPersons()
  @Describes(
    'Correct the minutes’ list of those present',
    'For its chairs and its secretary, until the minutes are approved. It changes no roll, quorum or count.',
  )
  @Rejects(...NOT_WRITING, 'WasNoMemberThen')
  correctAttendance(@Command(CorrectAttendance) command: CorrectAttendance, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('sessions/:session/objections')
  @ForLinkedPersons()
  @Describes(
    'Object to minutes, or to one agreement',
    'For any member, before or after approval. It blocks nothing, and stands beside the text until it is withdrawn.',
  )
  @Creates()
  @Rejects('MembersOnly', 'HasNoMinutes', 'NoSuchAgreement', 'ObjectionStands')
  object(@Command(ObjectToMinutes) command: ObjectToMinutes, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete('sessions/:session/objections/:objection')
  @ForLinkedPersons()
  @Describes('Withdraw your objection to minutes')
  @Rejects('NotYourObjection')
  withdrawObjection(@Command(WithdrawMinutesObjection) command: WithdrawMinutesObjection, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('sessions/:session/approval')
  @ForLinkedPersons()
  @Describes(
    'Confirm that a later session approved the minutes',
    'For a member who is present at the later session, and who wrote none of the notes, agreements and records of votes. ' +
      'The later session must be on a later day, and two members must have checked themselves in. At a council’s ' +
      'meeting, being ticked as present counts too, and a councillor who attended can confirm after its close. ' +
      'The minutes cannot be corrected afterwards.',
  )
  @Rejects(
    'NoSuchSession',
    'MinutesAreApproved',
    'NotALaterSession',
    'OtherBodysMinutes',
    'NotAtSession',
    'WroteTheMinutes',
    'ApprovalOnSameDay',
    'VoteStillWaits',
    'TooFewToApprove',
    'MinutesChanged',
  )
  approve(@Command(ApproveMinutes) command: ApproveMinutes, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('sessions/:session/approval')
  @Public()
  @Describes('Get the revision of a session’s minutes, and whether they are approved')
  @Answers('MinutesStatus', minutesRow)
  async approval(@PathId('session') session: string, @Reading() at: Reading) {
    const { position, tables } = await this.views.read(sessionsView, at);
    return answer(position, tables.minutes.get(session) ?? notFound('minutes', session));
  }

  @Get('agreements')
  @Public()
  @Describes('List what sessions agreed', 'The most recently recorded first.')
  @Answers('Agreement', agreementRow, 'page')
  async list(@Reading() at: Reading, @Listing(AgreementFilter) filter: AgreementFilter, @Viewing() viewer: Viewer) {
    const { position, sessions, show } = await this.readAgreements(at);
    const shown = mapPage(listAgreements(sessions, viewer, toListOptions(filter)), show);
    return (shown.rows.some(canLapse) ? timeDependentAnswer : answer)(position, shown);
  }

  @Get('agreements/:agreement')
  @Public()
  @Describes('Get an agreement')
  @Answers('Agreement', agreementRow)
  async one(@PathId('agreement') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, sessions, show } = await this.readAgreements(at);
    const shown = show(findVisibleAgreement(sessions, viewer, id) ?? notFound('agreement', id));
    return (canLapse(shown) ? timeDependentAnswer : answer)(position, shown);
  }

  private async readAgreements(at: Reading) {
    const { position, tables: sessions } = await this.views.read(sessionsView, at);
    const same = { asOf: position, waitFor: position };
    const { tables: governance } = await this.views.read(protocolStatusView, same);
    const { tables: community } = await this.views.read(communityView, same);
    const now = momentOf(at, this.log, this.clock);
    const show = (row: AgreementRow) =>
      withStanding(sessions, showAgreement({ sessions, governance, community }, row, now));
    return { position, sessions, show };
  }
}
