// Routes for resigning, reapplying and appealing, and for striking off or suspending a member.
import { Controller, Delete, Get, Post } from '@nestjs/common';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Describes,
  ForLinkedPersons,
  instant,
  notFound,
  objectOf,
  PathId,
  Reading,
  Rejects,
  Secrets,
  uuid,
  uuids,
  Viewing,
  Views,
} from '#http';
import { Disclosures } from '../people/disclosures.service.ts';
import { communityView } from '../directory/community.view.ts';
import { SUSPENSION_STATES } from '../directory/community.rows.ts';
import { APPEAL_FINDINGS, MISCONDUCT, type JudgesDraw } from '../directory/member-suspension.ts';
import {
  AppealDecision,
  ApplyAnew,
  ConfirmStriking,
  ConfirmSuspension,
  JudgeSuspension,
  LeaveCommunity,
  LiftSuspension,
  MoveStriking,
  MoveSuspension,
  StopStriking,
} from './standing.commands.ts';
import { readMemberSuspension, type MotionShown, type SuspensionShown } from './standing.queries.ts';
import type { Viewer } from '#kernel';

const inConfidence = {
  type: ['string', 'null'],
  description: 'The steward’s reasons; null unless you are the member, an officer or a judge.',
};
const MOTION = {
  type: 'integer',
  minimum: 1,
  description: 'The motion’s position in the log. Send it as `motion` to confirm the suspension.',
};
const SUSPENSION = objectOf<SuspensionShown>({
  person: uuid(),
  state: { enum: SUSPENSION_STATES, description: 'The stage the suspension has reached.' },
  ground: { enum: MISCONDUCT, description: 'The kind of misconduct alleged.' },
  by: uuids('Ids of the stewards who proposed and confirmed it.'),
  since: instant('When the suspension began or, until it is confirmed, when it was proposed.'),
  until: instant('When the suspension ends.'),
  nextUntil: {
    ...instant(),
    type: ['string', 'null'],
    description: 'The deadline for the next step: confirmation, appeal or ruling.',
  },
  reasons: inConfidence,
  statement: { ...inConfidence, description: 'The member’s appeal, if any. Shown to the same people as `reasons`.' },
  lot: {
    ...objectOf<JudgesDraw>({
      seed: {
        type: 'string',
        description: 'SHA-256 over three lines: PersonId, position of the appeal, its log time in ms.',
      },
      candidates: uuids('Ids of everyone who could have been drawn.'),
      judges: uuids('The candidates with the lowest SHA-256 of the seed, a line feed and their id.'),
    }),
    type: ['object', 'null'],
    description: 'How the appeal judges were drawn; null before the draw.',
  },
  opinions: {
    type: 'array',
    items: objectOf<SuspensionShown['opinions'][number]>({
      judge: uuid('The judge’s id.'),
      finding: { enum: APPEAL_FINDINGS, description: 'The judge’s finding.' },
    }),
    description: 'The judges’ opinions so far.',
  },
  motions: {
    type: 'array',
    items: objectOf<MotionShown>({
      motion: MOTION,
      by: uuid('Id of the steward who proposed it.'),
      ground: { enum: MISCONDUCT, description: 'The kind of misconduct alleged.' },
      reasons: inConfidence,
      since: instant('When it was proposed.'),
      until: instant('When the suspension would end.'),
      nextUntil: instant('The deadline for confirming it.'),
    }),
    description: 'Motions awaiting confirmation. The other properties describe the latest one.',
  },
});

@Controller('membership')
export class MembershipController {
  constructor(private readonly commands: Commands) {}

  @Post('resignation')
  @ForLinkedPersons()
  @Describes(
    'Leave the community',
    'Your roles end, and the community takes the lots you hold into trust. You keep what you own, and ballots you have cast still count.',
  )
  @Rejects('PersonRequired', 'NotAMember', 'RoleMinimum')
  leave(@Command(LeaveCommunity) command: LeaveCommunity, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('application')
  @ForLinkedPersons()
  @Describes(
    'Reapply for membership',
    'Possible after resigning, 30 days after a refusal, or a year after an expulsion.',
  )
  @Rejects('PersonRequired', 'AlreadyMember', 'InvitationNotAccepted', 'AppliedTooEarly')
  apply(@Command(ApplyAnew) command: ApplyAnew, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('appeal')
  @ForLinkedPersons()
  @Describes(
    'Appeal against your suspension or the refusal of your application',
    'Another steward decides on an application. Randomly drawn judges decide on a suspension.',
  )
  @Rejects('PersonRequired', 'NothingToAppeal', 'AppealedBefore')
  appeal(@Command(AppealDecision) command: AppealDecision, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}

@Controller('members/:person/striking')
export class StrikingController {
  constructor(private readonly commands: Commands) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Report that a member is gone, or was entered twice',
    'Stewards only. A second steward must confirm it. The member is struck off two weeks later.',
  )
  @Rejects('StewardRequired', 'NotAMember', 'CanResign', 'StrikingUnderWay')
  move(@Command(MoveStriking) command: MoveStriking, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('confirmation')
  @ForLinkedPersons()
  @Describes(
    'Confirm that a member is gone, or was entered twice',
    'The membership ends after two weeks, unless the member or a steward stops it.',
  )
  @Rejects('StewardRequired', 'NoStriking', 'AnotherSteward')
  confirm(@Command(ConfirmStriking) command: ConfirmStriking, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete()
  @ForLinkedPersons()
  @Describes('Stop a member from being struck off', 'The member or any steward can do this.')
  @Rejects('StewardRequired', 'NoStriking')
  stop(@Command(StopStriking) command: StopStriking, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}

@Controller('members/:person/suspension')
export class SuspensionOfMemberController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly disclosures: Disclosures,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes(
    'Get a member’s suspension, with its appeal',
    'For members and the person concerned. Only officers and that person see an unconfirmed motion.',
  )
  @Answers('Suspension', SUSPENSION)
  async one(@PathId('person') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(communityView, at);
    const shown =
      readMemberSuspension(tables, viewer, (sealed) => this.secrets.open(sealed), id) ?? notFound('suspension', id);
    if (shown.state === 'moved' || shown.reasons !== null || shown.statement !== null)
      await this.disclosures.record(viewer, 'suspension', [id]);
    return answer(position, shown);
  }

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Propose a member’s suspension',
    'Stewards only. A second steward must confirm it within three days. The reasons are stored encrypted.',
  )
  @Rejects('StewardRequired', 'NotAMember', 'SuspendedAlready', 'RecalledByVoteOnly', 'RoleMinimum', 'SuspensionLimit')
  move(@Command(MoveSuspension) command: MoveSuspension, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('confirmation')
  @ForLinkedPersons()
  @Describes(
    'Confirm a suspension proposed by another steward',
    'The suspension begins at once. The member can still vote on proposals frozen before it becomes final.',
  )
  @Rejects(
    'StewardRequired',
    'NotAMember',
    'SuspendedAlready',
    'RecalledByVoteOnly',
    'RoleMinimum',
    'SuspensionLimit',
    'NoSuspensionMoved',
    'AnotherSteward',
  )
  confirm(@Command(ConfirmSuspension) command: ConfirmSuspension, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete()
  @ForLinkedPersons()
  @Describes('Lift a member’s suspension', 'Only a steward who imposed it can lift it.')
  @Rejects('NotSuspended', 'NotTheirSuspension')
  lift(@Command(LiftSuspension) command: LiftSuspension, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('opinions')
  @ForLinkedPersons()
  @Describes('Judge an appeal against a suspension', 'For the judges drawn for the appeal. The majority decides.')
  @Rejects('NothingToAppeal', 'NotAJudge', 'JudgedAlready')
  judge(@Command(JudgeSuspension) command: JudgeSuspension, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
