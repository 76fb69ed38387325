// API routes for material that has left against a rule.
import { Controller, Get, Post } from '@nestjs/common';
import { IsIn, Matches } from 'class-validator';
import { assertMembersOnly } from '#community';
import { Names } from '#community/directory/names.service.ts';
import {
  Acting,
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
  Secrets,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { Doc, Optional } from '#validation';
import { salesView } from '../trade/sales.view.ts';
import {
  ConfirmBreachReport,
  DeclineBreachReport,
  ExplainBreach,
  ReportBreach,
  WithdrawBreachReport,
} from './breach.commands.ts';
import { findBreach, listBreaches } from './breaches.queries.ts';
import { breachSchema, NAMED } from './breaches.schemas.ts';
import { BREACH_STATES, breachesView, type BreachState } from './breaches.view.ts';

class BreachListing extends Paging {
  @Doc('Only those that concern the protocol with this code, or the barrier or buyer with this id.')
  @Optional()
  @Matches(/^[a-z0-9-]{1,64}$/, { message: 'about must be a protocol’s code, or a barrier’s or a buyer’s id' })
  readonly about?: string;

  @Doc('Only those in this state. Together with `about`, a page may be short or empty although another follows.')
  @Optional()
  @IsIn(BREACH_STATES)
  readonly state?: BreachState;
}

const BY_LOTS = ['NotReportable', 'CannotHold', 'AlreadyOffered', 'HeldInTrust', 'LotIsPacked', 'TooManyLimitedLines'];
const BY_STOCK = ['LotIsEmpty', 'NotEnoughInLot', 'NotInLotThen'];
const BY_REPORT = ['NoSuchBreachReport', 'InAnotherName'];

@Controller('breaches')
export class BreachController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly names: Names,
    private readonly secrets: Secrets,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Report that material has left although a rule refuses it',
    'For keepers, where our own material went to an outside party without a representative for transfers. Nothing ' +
      'is booked until the report is confirmed. A sale from before the rule needs a report too, but is no breach.',
  )
  @Creates()
  @Rejects('OnlyKeepersRecord', 'NotOurHandover', 'NotTheOwner', 'InAnotherName', 'NoSuchLot', ...BY_LOTS, ...BY_STOCK)
  @Rejects('NoRuleRefuses', 'NotItsBlockedOffer', 'ReportedAlready', 'NotHappenedYet', 'NothingThere')
  @Rejects('LotOnTwoLines', 'PiecesAreWhole', 'UnitsDoNotAgree', 'PriceDoesNotFit', 'CurrencyNeeded')
  report(@Command(ReportBreach) command: ReportBreach, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes('List reports and breaches', 'For members and auditors. The last entered comes first.')
  @Answers('Breach', breachSchema, 'page')
  @Rejects('MembersOnly')
  async list(
    @Reading() at: Reading,
    @Listing(BreachListing) { cursor, ...filter }: BreachListing,
    @Viewing() viewer: Viewer,
  ) {
    const sources = await this.read(at, viewer);
    return this.names.answerPage(sources.position, viewer, NAMED, listBreaches(sources, { ...filter, after: cursor }));
  }

  @Get(':breach')
  @ForLinkedPersons()
  @Describes('Get a report or a breach', 'For members and auditors.')
  @Answers('Breach', breachSchema)
  @Rejects('MembersOnly')
  async one(
    @PathId('breach', 'The report’s id or, without a report, the sale’s.') id: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
  ) {
    const sources = await this.read(at, viewer);
    return this.names.answerRow(sources.position, viewer, NAMED, findBreach(sources, id) ?? notFound('breach', id));
  }

  @Post(':breach/explanation')
  @ForLinkedPersons()
  @Describes('Add the explanation to your report', 'For its author, if it was made without one.')

  @Rejects(...BY_REPORT, 'NotYourBreachReport', 'BreachExplainedAlready')
  explain(@Command(ExplainBreach) command: ExplainBreach, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':breach/confirmation')
  @ForLinkedPersons()
  @Describes(
    'Confirm a report, and book its sale',
    'For another steward; failing that another keeper; failing that its author. The `id` is the sale’s. It counts ' +
      'against a quota even beyond it. A hold or missing stock refuses, and the report keeps waiting.',
  )
  @Creates()
  @Rejects(...BY_REPORT, 'MayNotAnswerBreachReport', 'BreachReportSettled')
  @Rejects('LotOnHold', 'TakingNotReserved', ...BY_LOTS, ...BY_STOCK)
  confirm(@Command(ConfirmBreachReport) command: ConfirmBreachReport, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':breach/refusal')
  @ForLinkedPersons()
  @Describes('Decline a report', 'For those who could confirm it. It stays listed, with the reason.')

  @Rejects(...BY_REPORT, 'MayNotAnswerBreachReport', 'BreachReportSettled')
  decline(@Command(DeclineBreachReport) command: DeclineBreachReport, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':breach/withdrawal')
  @ForLinkedPersons()
  @Describes('Withdraw your report', 'For its author, while it waits. Once it is booked, cancel the sale instead.')

  @Rejects(...BY_REPORT, 'NotYourBreachReport', 'BreachReportSettled')
  withdraw(@Command(WithdrawBreachReport) command: WithdrawBreachReport, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  private async read(at: Reading, viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, tables: breaches } = await this.views.read(breachesView, at);
    const { tables: sales } = await this.views.read(salesView, { asOf: position, waitFor: position });
    return { position, breaches, sales, viewer, open: (sealed: string) => this.secrets.open(sealed) };
  }
}
