// Routes for sabotage reports, refused requests and denied offers.
import { Controller, Get, Post } from '@nestjs/common';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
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
  withTotal,
} from '#http';
import { Names } from '#community/directory/names.service.ts';
import type { Viewer } from '#kernel';
import {
  listDeniedOffers,
  findRefusedRequest,
  countRefusedRequests,
  listRefusedRequests,
  findSabotageReport,
  listSabotageReports,
} from './defence-log.queries.ts';
import { defenceLogView } from './defence-log.view.ts';
import {
  AttemptListing,
  deniedRow,
  NAMED_COLUMNS,
  namedRefusal,
  pageSchema,
  refusedRow,
  reportPage,
  reportRow,
  SabotageListing,
} from './defence-log.schemas.ts';
import { AddSabotageEvidence, CorroborateSabotage, ReportSabotage } from '../sabotage/sabotage.commands.ts';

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
    'Report sabotage of a facility',
    'Members only. File any evidence first. The statement is stored encrypted. It also opens or joins an incident, but the answer lists only the report.',
  )
  @Rejects('MayNotReport', 'NotAFacility', 'EvidenceNotFiled', 'NotYetHappened')
  async report(@Command(ReportSabotage) command: ReportSabotage, @Acting() acting: Acting) {
    const done = await this.commands.run(command, acting);
    // Leave out the incident's events, because existing API clients expect the report to be the only event.
    return Object.assign(done, { events: done.events.slice(0, 1) });
  }

  @Post(':sabotage/evidence')
  @ForLinkedPersons()
  @Describes('Add evidence to a report', 'For the reporter and those who corroborated it. File the evidence first.')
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
    'Corroborate a report',
    'Any member but the reporter can do this once. Enough corroborations confirm the report.',
  )
  @Rejects('MayNotReport', 'NoSuchReport', 'OwnReport', 'CorroboratedAlready', 'SabotageConfirmedAlready')
  corroborate(@Command(CorroborateSabotage) command: CorroborateSabotage, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes('Reports of sabotage, newest first', 'For members and the facility’s representatives.')
  @Answers(reportRow, 'page')
  async list(
    @Reading() at: Reading,
    @Listing(SabotageListing) { cursor, ...filter }: SabotageListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(defenceLogView, at);
    return answer(position, listSabotageReports(tables, viewer, this.secrets, { ...filter, after: cursor }));
  }

  @Get(':sabotage')
  @ForLinkedPersons()
  @Describes('One sabotage report, with its corroborations')
  @Answers(reportPage)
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

@Controller('refused-requests')
export class RefusedRequestController {
  constructor(
    private readonly views: Views,
    private readonly names: Names,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes(
    'Refused requests, newest first',
    'A party’s own requests and acceptances that a protocol denied. Members see all; a party sees its own.',
  )
  @Answers(namedRefusal, 'counted page')
  async list(
    @Reading() at: Reading,
    @Listing(AttemptListing) { cursor, ...filter }: AttemptListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(defenceLogView, at);
    const page = listRefusedRequests(tables, viewer, { ...filter, after: cursor });
    return this.names.answerPage(
      position,
      viewer,
      NAMED_COLUMNS,
      withTotal(page, cursor, () => countRefusedRequests(tables, viewer, filter)),
    );
  }

  @Get(':attempt')
  @ForLinkedPersons()
  @Describes('One refused request, with the clauses that denied it')
  @Answers(namedRefusal)
  async one(@PathId('attempt') attempt: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(defenceLogView, at);
    return this.names.answerRow(
      position,
      viewer,
      NAMED_COLUMNS,
      findRefusedRequest(tables, viewer, attempt) ?? notFound('refused request', attempt),
    );
  }
}

@Controller('denied-offers')
export class DeniedOfferController {
  constructor(private readonly views: Views) {}

  @Get()
  @ForLinkedPersons()
  @Describes(
    'Offers that a protocol denied, newest first',
    'For members. A denied offer is not held against its intended recipient.',
  )
  @Answers(deniedRow, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(defenceLogView, at);
    return answer(position, listDeniedOffers(tables, viewer, { after: cursor, limit }));
  }
}

@Controller('defence-log')
export class DefenceLogController {
  constructor(
    private readonly views: Views,
    private readonly secrets: Secrets,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes('The defence log at a glance', 'The newest of each kind; their own routes have the rest.')
  @Answers({
    type: 'object',
    properties: {
      refusedRequests: { ...pageSchema(refusedRow), description: 'The latest refused requests.' },
      deniedOffers: { ...pageSchema(deniedRow), description: 'The latest denied offers.' },
      sabotage: { ...pageSchema(reportRow), description: 'The latest sabotage reports.' },
    },
    required: ['refusedRequests', 'deniedOffers', 'sabotage'],
  })
  async glance(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(defenceLogView, at);
    return answer(position, {
      refusedRequests: listRefusedRequests(tables, viewer),
      deniedOffers: listDeniedOffers(tables, viewer),
      sabotage: listSabotageReports(tables, viewer, this.secrets),
    });
  }
}
