// The small OpenAPI document, with what a program needs in a community that has been founded.
import { Controller, Get, Header } from '@nestjs/common';
import { Answers, ApiDocument, Describes, OPENAPI_DOCUMENT, Public } from '#http';
import { CHAPTERS } from './start/steps.ts';

const CORE = {
  description: 'This is the core of the API. `/openapi.json` has the other routes, and the other events of the feed.',
  operations: [
    CHAPTERS.flatMap(({ steps }) => steps.map(({ route }) => route)),
    ['TokenController.mint', 'ClockController.read', 'RefusedRequestController.siphonAttempts'],
    ['SabotageController.list', 'DisputeController.open', 'DisputeController.list'],
    ['ProofsController.key', 'CheckingController.recount', 'CaseFileController.download'],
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
  @Describes('Get the OpenAPI document of the core', 'It has the routes of “Start here”, and those for a dispute.')
  @Answers('OpenApiDocument', OPENAPI_DOCUMENT)
  @Header('content-type', 'application/json; charset=utf-8')
  read(): Promise<string> {
    return this.document.toJsonText(CORE);
  }
}
