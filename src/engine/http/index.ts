// The edge's kit for writing controllers.
//
//   @Controller('proposals')
//   export class ProposalController {
//     constructor(private readonly commands: Commands, private readonly views: Views) {}
//
//     @Post(':proposal/ballot')
//     @ForLinkedPersons()
//     @Describes('Cast a ballot', 'Replaces an earlier ballot of the same voter until the polls close.')
//     @Rejects('VotingNotOpen', 'NotOnRoll')
//     cast(@Command(CastBallot) command: CastBallot, @Acting() acting: Acting): Promise<Acknowledgement> {
//       return this.commands.run(command, acting);
//     }
//
//     @Get()
//     @ForLinkedPersons()
//     @Describes('Proposals in motion and decided')
//     @Answers(ProposalRow, 'page')                             // or @Answers(ProposalRow)
//     async list(@Reading() at: Reading, @Listing(ProposalFilter) filter: ProposalFilter, @Viewing() viewer: Viewer) {
//       const { position, tables } = await this.views.read(protocolStatus, at);
//       return answer(position, tables.proposal.list({ limit: filter.limit, after: filter.cursor }));
//     }
//
//     @Get(':proposal')
//     @ForLinkedPersons()
//     @Answers(ProposalRow)
//     @Rejects('NoSuchProposal')
//     async one(@PathId('proposal') proposal: string, @Reading() at: Reading) {
//       const { position, tables } = await this.views.read(protocolStatus, at);
//       return answer(position, tables.proposal.get(proposal) ?? notFound('proposal', proposal));
//     }
//   }
//
//   @Module(featureModule({ controllers: [ProposalController], handlers: [CastBallotHandler], views: [protocolStatus], processes: [closing] }))
//   export class GovernanceModule {}
//
// Commands
// - `@Command(CastBallot)`: body and path parameters merged into one validated instance. Path parameters are properties of
//   the class with class-validator decorators like all others; a body that names one, or any unknown property, is 400.
//   A property that only the service may set has no place in a class that a route takes.
// - `@Acting() acting: Acting`: who acts (PersonId), for which party (`Biolithic-On-Behalf-Of`, checked against the log), the
//   command id (from `Idempotency-Key`, required) and the position of `If-Match`. Where nobody is identified yet
//   (`@Public()` routes) say who acts: `acting.as(person)`.
// - `commands.run(command, acting)` gives the acknowledgement; return it as it is, or with more properties, as a class that extends
//   `Acknowledgement` and is named by `@Answers`. Its events have their data: `ack.dataOf<InvitationIssued>('InvitationIssued')`. Commands
//   answer 200. The position header comes of itself. It throws `Rejection`s, which become problem details.
// Reads
// - `@Reading() at`: `asOf` (position or instant) and `waitFor`, resolved; hand it to `views.read(view, at)`.
// - `@Listing(Filter) filter`: the rest of the query string, validated; `class Filter extends Paging` has `cursor` and `limit`.
//   Query values are text: use `@Type(() => Number)` for numbers. Without `@Listing` a query property other than asOf and waitFor is 400.
// - `return answer(position, body)` sets ETag and `Biolithic-Position`, and answers If-None-Match.
//   A read that uses the clock returns `timedAnswer` instead.
// - Response schemas: `@Answers(Class)` of a class with class-validator decorators, or `@Answers(rowOf(view.tables.lot, { state: { enum: STATES } }))`:
//   what is in JSON columns, and which texts a column knows, is said here. In a schema, a class stands for its own.
// - What is not open to every member: `await disclosures.record(viewer, 'claim', persons)` before it is answered, with those whose it is.
// Access: every route carries exactly one of these; without one it is refused to everybody.
// - `@Public()`; `@ForIdentified()` valid token, person need not be linked; `@ForLinkedPersons()`; `@ForRoles('auditor', …)` any of them; `@ForOperator()`.
//   Deciders judge what a person may do; access only says who may knock.
// Files: `@TakesFile()` on the route and `@FileContent() file: FileContent` for a streamed body of any media type.
// Ports to inject by class: Views, Obligations (`await obligations.settled(ack.position)`), Secrets, Blobs, EvidenceLimit,
// LogReader, ServiceClock, LocalIssuer, PublicUrl, Post. Import them from here as values, not types; plain interfaces in decorated
// signatures (Viewer) need `import type`. ExampleCast is there in the example only: `@Optional() private readonly example?: ExampleCast`; so is
// OpenIdIssuer, where people have their accounts with one. Names, Disclosures and Standing come from community/services.
export {
  type Access,
  ForCrowds,
  ForIdentified,
  ForLinkedPersons,
  ForOperator,
  ForRoles,
  Public,
} from './auth/access.ts';
export { Acknowledgement, Answer, answer, notFound, timedAnswer } from './responses/answer.ts';
export { inTurns } from '#runtime';
export { assetBytes, assetPath } from './responses/assets.ts';
export { Acting, NOBODY } from './commands/acting.ts';
export { Command } from './commands/command.ts';
export { BrowserSessions } from './auth/browser-sessions.ts';
export { cookieHeader, cookieIn } from './auth/cookies.ts';
export { CALENDAR, calendarOf, type CalendarEntry } from './responses/calendar.ts';
export { Commands } from './commands/commands.ts';
export { DeciderHandler } from './commands/decider-handler.ts';
export { Answers, Describes, objectOf, Rejects, rowOf, withProperties } from './openapi/describe.ts';
export { listOf, orNull, textOrNull } from './openapi/properties.ts';
export { featureModule, Feature, featuresOf } from './feature-module.ts';
export { PendingSignIns, type PendingSignIn } from './auth/pending-sign-ins.ts';
export { ReadsForm, SentFile } from './requests/form-file.ts';
export { FileContent, IgnoresBody, TakesFile, TriesFile } from './requests/file-content.ts';
export { hourly, HourlyLimits } from './auth/hourly-limits.ts';
export { LocalIssuer, type MintedToken } from './auth/local-issuer.ts';
export { issuerRejections, OpenIdIssuer } from './auth/openid-issuer.ts';
export {
  Backups,
  Blobs,
  EvidenceLimit,
  ExampleCast,
  type ExamplePart,
  Inquiries,
  LogReader,
  Obligations,
  Post,
  PublicUrl,
  Secrets,
  ServiceClock,
  timeOfPosition,
  Views,
} from './ports.ts';
export { BrowserPages, Html, SeeOther } from './responses/pages.ts';
export { Shared } from './responses/shared.ts';
export type { SheetFile, SheetFormat, WholeList } from './responses/sheets.ts';
export { checked } from './requests/validation.ts';
export { rejectionOf } from './problems/problem.ts';
export { parseBody } from './requests/body.ts';
export { bodyOf, OPENED_OVER, takeForm, typedIn } from './requests/form-body.ts';
export { asksForPage, FormRoute, PageRoute } from './requests/representation.ts';
export { Listing, Paging, PathId, Reading, readingOf } from './requests/reading.ts';
export { callerOf, Viewing, type Identity } from './auth/caller.ts';
export { CallerStanding, LogDisclosures, Renewals } from './auth/standing.ts';
export { momentOf } from './requests/moment.ts';
export { PUBLISHED_EVENT } from './feed/events.controller.ts';
export { withTotal } from './responses/totals.ts';
export { edgeRejections } from './problems/rejections.ts';
export { ApiSchemas, type Schema as JsonSchema } from './openapi/api-schemas.ts';
export { AccessGuard } from './auth/guard.ts';
export { ClockDial } from './operations/clock.controller.ts';
export { reached } from './requests/waiting.ts';
