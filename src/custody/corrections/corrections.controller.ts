import { Controller, Get, Post } from '@nestjs/common';
import { IsIn, IsUUID } from 'class-validator';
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
  notFound,
  Paging,
  PathId,
  Reading,
  Rejects,
  Viewing,
  Views,
} from '#http';
import { defined, type Viewer } from '#kernel';
import { Doc, Optional } from '#validation';
import { AcknowledgeCorrection, ConfirmCorrection, CorrectEntry, DropCorrection } from './correction.commands.ts';
import { correctionById, findCorrections, listLotEntries } from './corrections.queries.ts';
import { correctionRow, entryRow } from './corrections.schemas.ts';
import { correctionsView, CORRECTION_STATES, type CorrectionState } from './corrections.view.ts';

class CorrectionListing extends Paging {
  @Doc('Only corrections with this status.')
  @Optional()
  @IsIn(CORRECTION_STATES)
  readonly state?: CorrectionState;

  @Doc('Only corrections of entries on the lot with this id.')
  @Optional()
  @IsUUID()
  readonly lot?: string;
}

const BLOCKED_REJECTIONS = [
  'CorrectionBlocked',
  'RestCannotGoBack',
  'HeldInTrust',
  'LotOnHold',
  'CannotHold',
  'DeniedByProtocol',
  'DeniedByBarrier',
];
const REVIEW_REJECTIONS = ['NoSuchCorrection', 'CorrectionSettled', 'MayNotSecondCorrection', 'InAnotherName'];

@Controller()
export class CorrectionsController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Post('lots/:lot/corrections')
  @ForLinkedPersons()
  @Describes(
    'Correct or strike out an intake, a write-off or a find',
    'For keepers, and anyone acting for the party that held the lot at the time. The correction takes effect at ' +
      'once if you made the entry, no later entry depends on it and the change is within the charter’s ' +
      '`largeDifference`. Otherwise it waits for a second keeper: see its `state`. A keeper or the receiver can ' +
      'also correct the weight of any accepted handover, which needs a second keeper too. If the community has ' +
      'only one officer, their corrections never wait. If a keeper lowers a handover from our stock that its ' +
      'receiver has not weighed, the rest goes back into its heap, unless `isLost` is set.',
  )
  @Creates()
  @Rejects(
    'NoSuchLot',
    'NoEntryToCorrect',
    'MayNotCorrect',
    'InAnotherName',
    'EntrySaysSoAlready',
    'StrikingOutNeedsReason',
  )
  @Rejects('UnitsDoNotAgree', 'PiecesAreWhole', 'RecoveryCannotGrow', 'ArrivalTooSmall', ...BLOCKED_REJECTIONS)
  correct(@Command(CorrectEntry) command: CorrectEntry, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('corrections/:correction/confirmation')
  @ForLinkedPersons()
  @Describes('Confirm a correction', 'For a keeper other than its proposer or, if there is none, a steward.')
  @Rejects(...REVIEW_REJECTIONS, 'CorrectionOvertaken', ...BLOCKED_REJECTIONS)
  confirm(@Command(ConfirmCorrection) command: ConfirmCorrection, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('corrections/:correction/refusal')
  @ForLinkedPersons()
  @Describes('Decline or withdraw a correction', 'For anyone who could confirm it, and for its proposer.')
  @Rejects(...REVIEW_REJECTIONS, 'InvolvedCannotDecline')
  drop(@Command(DropCorrection) command: DropCorrection, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('corrections/:correction/acknowledgement')
  @ForLinkedPersons()
  @Describes('Mark a correction as read', 'For the parties that were notified of it.')
  @Rejects('NoSuchCorrection', 'NoCorrectionToAcknowledge')
  acknowledge(@Command(AcknowledgeCorrection) command: AcknowledgeCorrection, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('lots/:lot/entries')
  @ForLinkedPersons()
  @Describes(
    'List a lot’s entries that can be corrected',
    'Its intake, arrivals, write-offs and finds, and the loads that went into it. Newest first.',
  )
  @Answers('LotEntry', entryRow, 'page')
  async entries(
    @PathId('lot') lot: string,
    @Reading() at: Reading,
    @Listing(Paging) { cursor, limit }: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(correctionsView, at);
    return answer(position, listLotEntries(tables, viewer, lot, { after: cursor, limit }));
  }

  @Get('corrections')
  @ForLinkedPersons()
  @Describes('List corrections of entries', 'Newest first. Members see them all. Others see those that concern them.')
  @Answers('Correction', correctionRow, 'page')
  async list(
    @Reading() at: Reading,
    @Listing(CorrectionListing) { cursor, limit, state, lot }: CorrectionListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(correctionsView, at);
    return answer(position, findCorrections(tables, viewer, defined({ state, lot }), { after: cursor, limit }));
  }

  @Get('corrections/:correction')
  @ForLinkedPersons()
  @Describes('Get a correction')
  @Answers('Correction', correctionRow)
  async one(
    @PathId('correction', 'The correction’s id.') id: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(correctionsView, at);
    return answer(position, correctionById(tables, viewer, id) ?? notFound('correction', id));
  }
}
