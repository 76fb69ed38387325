// The small OpenAPI document, with what councils, keepers, dashboards and disputes need.
import { Controller, Get, Header } from '@nestjs/common';
import { Answers, ApiDocument, Describes, OPENAPI_DOCUMENT, Public } from '#http';

const CORE = {
  description: 'This is the core of the API. `/openapi.json` has the other routes, and the other events of the feed.',
  operations: [
    // Councils
    ['FoundingController.found', 'FoundingController.read', 'FoundingController.accept', 'TokenController.mint'],
    ['InvitationController.invite', 'InvitationController.accept', 'MemberController.admit', 'MyPageController.mine'],
    ['ProposalController.draft', 'ProposalController.submit', 'ProposalController.admit', 'ProposalController.freeze'],
    ['ProposalController.list', 'ProposalController.one', 'BallotController.cast', 'ClockController.move'],
    ['MaterialController.register', 'RequestController.ask', 'SabotageController.report', 'SabotageController.list'],
    // Keepers
    ['PartyController.register', 'PartyController.invite', 'PlaceController.register', 'IntakeController.takeIn'],
    ['TradeController.sell', 'LotController.offer', 'LotController.accept'],
    ['BreachController.report', 'BreachController.confirm'],
    // Sensors
    ['DevicesController.raise'],
    // Dashboards
    ['AccessKeysController.create', 'ProtocolController.list', 'LotController.list', 'EventsController.follow'],
    ['BalanceController.all', 'HoldingController.list', 'RefusedRequestController.siphonAttempts'],
    ['DashboardsController.dashboard', 'DashboardsController.series', 'IncidentsController.list'],
    // Disputes
    ['LotController.one', 'CustodyChainController.read', 'CasesController.open', 'CasesController.one'],
    ['DisputeController.open', 'DisputeController.list', 'CheckingController.recount'],
    ['RecordController.list', 'ProofsController.key', 'CaseFileController.download'],
  ].flat(),
  events: [
    ['ProposalDrafted', 'ProposalSubmitted', 'ProposalAdmitted', 'ProposalFrozen', 'VotingOpened', 'BallotCast'],
    ['VotingClosed', 'ProposalCertified', 'ProposalEnacted', 'ProtocolEnacted', 'DisputeOpened', 'DisputeRuled'],
    ['LotRegistered', 'MaterialRequested', 'SiphonAttempted', 'SabotageReported'],
  ].flat(),
};

@Controller()
export class CoreDocumentController {
  constructor(private readonly document: ApiDocument) {}

  @Get('openapi-core.json')
  @Public()
  @Describes(
    'Get the OpenAPI document of the core',
    'It has what councils, keepers, dashboards and disputes need, from founding on.',
  )
  @Answers('OpenApiDocument', OPENAPI_DOCUMENT)
  @Header('content-type', 'application/json; charset=utf-8')
  read(): Promise<string> {
    return this.document.toJsonText(CORE);
  }
}
