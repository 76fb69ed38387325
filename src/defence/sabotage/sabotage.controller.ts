// Routes for reporting sabotage, correcting and corroborating a report, and reading reports.
import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  edgeRejections,
  ForAccessKeys,
  ForLinkedPersons,
  Listing,
  notFound,
  Paging,
  parsePeriod,
  PathId,
  Reading,
  Rejects,
  Secrets,
  Viewing,
  Views,
} from '#http';
import { withMembersSight, type Viewer } from '#kernel';
import { mapPage } from '#runtime';
import { timeZoneOf } from '../day-counts/index.ts';
import { findSabotageReport, listSabotageReports, toReportForKey } from './sabotage.queries.ts';
import { defenceLogView } from '../defence-log/defence-log.view.ts';
import { reportPage, reportRow, SabotageListing } from './sabotage.schemas.ts';
import {
  AddSabotageEvidence,
  CorrectSabotageReport,
  CorroborateSabotage,
  DeclineToCorroborate,
  ReportSabotage,
  WithdrawSabotageStatement,
} from './sabotage.commands.ts';

@Controller('sabotage')
export class SabotageController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Report sabotage at a place or a facility',
    'Members only. Upload any files with `POST /evidence` first. The statement is stored encrypted. Next, other ' +
      'members confirm the report with `POST /sabotage/{sabotage}/corroborations`. Unless it names an ' +
      '`incident`, reporting also raises the alarm.',
  )
  @Creates()
  @Rejects(
    'MayNotReport',
    'NeedsOnePlace',
    'NoSuchSite',
    'NotAFacility',
    'NoSuchIncident',
    'IncidentOver',
    'ReportNeedsPlace',
    'EvidenceNotFiled',
    'NotYetHappened',
    'HappenedLongAgo',
  )
  report(@Command(ReportSabotage) command: ReportSabotage, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':sabotage/statement')
  @ForLinkedPersons()
  @Describes(
    'Correct a sabotage report',
    'For its author. It replaces the words and the time. Witnesses, evidence and `state` stay. Only you, auditors and arbiters can still read the earlier wording.',
  )
  @Rejects(
    'MayNotReport',
    'NoSuchReport',
    'NotTheReporter',
    'HappenedAfterReport',
    'HappenedLongAgo',
    'TooManyCorrections',
  )
  correct(@Command(CorrectSabotageReport) command: CorrectSabotageReport, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':sabotage/statement')
  @ForLinkedPersons()
  @Describes(
    'Withdraw the words of a sabotage report',
    'For its author and its witnesses. Your own `statement` becomes null, and the rest stays. A correction gives the report words again.',
  )
  @Rejects('MayNotReport', 'NoSuchReport', 'NotTheReporter', 'StatementWithdrawnAlready')
  withdraw(@Command(WithdrawSabotageStatement) command: WithdrawSabotageStatement, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':sabotage/evidence')
  @ForLinkedPersons()
  @Describes(
    'Add evidence to a sabotage report',
    'For the reporter and those who corroborated it. Upload the files with `POST /evidence` first.',
  )
  @Rejects(
    'MayNotReport',
    'NoSuchReport',
    'NotAWitness',
    'EvidenceNotFiled',
    'EvidenceAttachedAlready',
    'TooMuchEvidence',
  )
  addEvidence(@Command(AddSabotageEvidence) command: AddSabotageEvidence, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':sabotage/corroborations')
  @ForLinkedPersons()
  @Describes(
    'Corroborate a sabotage report',
    'Any member but the reporter can do this once. Enough corroborations confirm the damage, but not who did it.',
  )
  @Rejects(
    'MayNotReport',
    'NoSuchReport',
    'ConfirmingEnded',
    'OwnReport',
    'CorroboratedAlready',
    'SabotageConfirmedAlready',
  )
  corroborate(@Command(CorroborateSabotage) command: CorroborateSabotage, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':sabotage/saw-nothing')
  @ForLinkedPersons()
  @Describes(
    'Say that you did not witness the reported sabotage',
    'The report is removed from your tasks, but you can still corroborate it later. Only you and auditors see ' +
      'this event.',
  )
  @Rejects(
    'MayNotReport',
    'NoSuchReport',
    'ConfirmingEnded',
    'OwnReport',
    'CorroboratedAlready',
    'SabotageConfirmedAlready',
    'DeclinedAlready',
  )
  decline(@Command(DeclineToCorroborate) command: DeclineToCorroborate, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @ForAccessKeys('read', 'readsDefence')
  @Describes(
    'List sabotage reports',
    'Newest first. For members and the facility’s representatives. With `from` or `to`, reports are selected and ' +
      'ordered by the day on which the sabotage happened. Accidents and false alarms are listed only if `state` asks for them, and without their `statement`.',
  )
  @Answers('SabotageReport', reportRow, 'page')
  @Rejects('InvalidDay', 'PeriodEndsBeforeStart')
  async list(
    @Reading() at: Reading,
    @Listing(SabotageListing) { cursor, ...filter }: SabotageListing,
    @Viewing() viewer: Viewer,
  ) {
    // The filter would tell a key where a report was made.
    if (viewer.accessKey && filter.facility !== undefined) throw edgeRejections.AccessKeyNotAllowed({ kind: 'read' });
    const { position, tables } = await this.views.read(defenceLogView, at);
    const period = parsePeriod(filter, timeZoneOf(tables));
    const asked = { ...filter, period, after: cursor };
    const page = listSabotageReports(tables, withMembersSight(viewer), this.secrets, asked);
    return answer(position, viewer.accessKey ? mapPage(page, toReportForKey) : page);
  }

  @Get(':sabotage')
  @ForLinkedPersons()
  @Describes('Get a sabotage report, with its corroborations')
  @Answers('SabotageReportDetail', reportPage)
  async one(
    @PathId('sabotage') sabotage: string,
    @Reading() at: Reading,
    @Listing(Paging) { cursor, limit }: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(defenceLogView, at);
    return answer(
      position,
      findSabotageReport(tables, viewer, this.secrets, sabotage, { after: cursor, limit }) ??
        notFound('sabotage', sabotage),
    );
  }
}
