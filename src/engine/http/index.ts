// Everything needed to write a controller. A typical command route:
//   @Post(':proposal/ballot')
//   @ForLinkedPersons()
//   @Describes('Cast a ballot')
//   @Rejects('VotingNotOpen', 'NotOnRoll')
//   cast(@Command(CastBallot) command: CastBallot, @Acting() acting: Acting) {
//     return this.commands.run(command, acting);
//   }
// A typical read:
//   @Get(':proposal')
//   @ForLinkedPersons()
//   @Answers('Proposal', proposalRow)
//   async one(@PathId('proposal') id: string, @Reading() at: Reading) {
//     const { position, tables } = await this.views.read(view, at);
//     return answer(position, tables.proposal.get(id) ?? notFound('proposal', id));
//   }
// Commands
// - `@Command(Class)` merges the body and path parameters into one validated instance. Unknown properties, and path
// parameters repeated in the body, get a 400. Never put a property that only the service may set in such a class.
// - `@Acting()` gives the sender, the party they act for (`Biolithic-On-Behalf-Of`), the command id (from the required
// `Idempotency-Key`) and the `If-Match` position. On a `@Public()` route, name the sender with `acting.as(person)`.
// - `commands.run` returns an `Acknowledgement`, sent with status 200 and the position header. To add properties,
// extend that class, name it in `@Answers`, and read events with `ack.dataOf(type)`. A thrown `Rejection` becomes a
// problem response. Add `@Creates()` if the acknowledgement always has an `id`.
// Reads
// - `@Reading()` parses `asOf` and `waitFor`. Pass the result to `views.read`.
// - `@Listing(Filter)` validates the rest of the query; without it, other parameters get a 400. Extend `Paging` for
// `cursor` and `limit`. Query values are text, so numbers need `@Type(() => Number)`.
// - `answer(position, body)` sets ETag and `Biolithic-Position`, and handles If-None-Match. Use `timeDependentAnswer` if the
// read depends on the clock.
// - `@Answers` takes a class with class-validator decorators, or a name and `rowOf(table, columns)`, where you
// describe JSON columns and enums. Add 'page' for a paged list.
// - Before returning data that not every member may see, call `await disclosures.record(viewer, 'claim', persons)` with
// the people it concerns.
// Access
// - Every route needs exactly one of `@Public()`, `@ForIdentified()`, `@ForLinkedPersons()`, `@ForRoles(…)` and
// `@ForOperator()`, or it is closed to everybody. These control who may call a route; deciders control what a person
// may do.
// - Screen links and read keys open the reads marked `@ForAccessKeys(kind)`. A read key also opens public reads.
// Files
// - Use `@TakesFile()` with a `@FileContent()` parameter to stream a body of any media type. Large uploads
// wait for room in memory, and a controller's uploads end one at a time, so read the file before doing the work.
// Injection
// - Inject Views, Obligations, Secrets, Blobs, EvidenceLimit, LogReader, ServiceClock, LocalIssuer, PublicUrl and Post
// by class, and import them as values. Interfaces in decorated signatures, such as Viewer, need `import type`.
// - ExampleCast, PracticeCopy and OpenIdIssuer are not always provided, so inject them with `@Optional()`. Disclosures
// and Standing come from the global PeopleModule. For Names, import DirectoryModule.
export {
  type Access,
  ForCrowds,
  ForDevices,
  ForIdentified,
  ForLinkedPersons,
  ForOperator,
  ForRoles,
  Public,
} from './auth/access.ts';
export { AccessKeys, ForAccessKeys, type KnownAccessKey } from './auth/access-keys.ts';
export { ViewKeeping } from './operations/views.controller.ts';
export { Acknowledgement, Answer, answer, notFound, timeDependentAnswer } from './responses/answer.ts';
export { nextStep, runInSteps } from '#runtime';
export { compressFile, prepareCompressedReply, type CompressedFile } from './responses/compression.ts';
export { DownloadQueue, type Download } from './responses/download-queue.ts';
export { Downloads } from './responses/downloads.ts';
export { isPageOfRows, type PagedRows, type Row } from './responses/whole-list.ts';
export { readAssetBytes, assetPath } from './responses/assets.ts';
export { Acting, NOBODY, recordedPositionOf } from './commands/acting.ts';
export { Command } from './commands/command.ts';
export { BrowserSessions, isSameOrigin, type PhoneCookie, type SignedInBrowser } from './auth/browser-sessions.ts';
export {
  authorOf,
  EvenWhenLocked,
  PhoneAccess,
  phoneOf,
  setPhone,
  type PhoneUser,
  type SharedPhone,
} from './auth/shared-phone.ts';
export { cookieHeader, readCookie } from './auth/cookies.ts';
export { CALENDAR, renderCalendar, type CalendarEntry } from './responses/calendar.ts';
export { Commands } from './commands/commands.ts';
export { DeciderHandler } from './commands/decider-handler.ts';
export {
  Answers,
  Creates,
  Describes,
  makeNullable,
  objectOf,
  Rejects,
  rowOf,
  withProperties,
} from './openapi/describe.ts';
export { ApiDocument, OPENAPI_DOCUMENT } from './openapi/api-document.ts';
export * from './openapi/properties.ts';
export { isBrowserDownload } from './requests/extension.ts';
export { ApiReference } from './openapi/api-reference.ts';
export { ApiDocsPages, type DocsPage } from './openapi/docs-page.ts';
export { bindingsOf, featureModule, Feature, listModulesUnder, valuesProvidedBy } from './feature-module.ts';
export { PendingSignIns, type PendingSignIn } from './auth/pending-sign-ins.ts';
export { AdmitsUpload } from './requests/upload-admission.ts';
export { ReadsForm, SentFile } from './requests/form-file.ts';
export { FileContent, IgnoresBody, TakesFile, TriesFile } from './requests/file-content.ts';
export { createHourlyLimit, HourlyLimits } from './auth/hourly-limits.ts';
export { LocalIssuer, type MintedToken } from './auth/local-issuer.ts';
export { issuerRejections, OpenIdIssuer } from './auth/openid-issuer.ts';
export {
  Backups,
  ClockConfirmation,
  type BackupStatus,
  Blobs,
  EvidenceLimit,
  ExampleCast,
  type YearProgress,
  type ExamplePart,
  Inquiries,
  LogReader,
  Obligations,
  Post,
  PracticeCopy,
  PublicUrl,
  Secrets,
  ServiceClock,
  createPositionTimeLookup,
  Views,
} from './ports.ts';
export { ClockGate, CONFIRM_DATE_PATH, isLaterDate } from './requests/clock-gate.ts';
export { isBiolithicRoute, ownControllers } from './own-routes.ts';
export { BrowserPages, Html, PageHooks, SeeOther } from './responses/pages.ts';
export { Shared } from './responses/response-cache.ts';
export { Embedded } from './responses/embeds.ts';
export type { SheetFile, SheetFormat, WholeList } from './responses/sheets.ts';
export { CONSTRAINT, limitConstraint } from './requests/constraints.ts';
export { toValidatedCommand, type PropertyProblem } from './requests/validation.ts';
export type { Hints, RefusedCall } from './problems/hints.ts';
export { rejectionOf } from './problems/problem.ts';
export { parseJsonBody } from './requests/body.ts';
export {
  answerFieldOf,
  applyAnswers,
  formToBody,
  NAME_ANSWER,
  OPENED_OVER,
  applyFormToRequest,
  AUTHOR_FIELD,
  pinFieldOf,
  submittedFieldsOf,
  TODAY_FIELD,
} from './requests/form-body.ts';
export { asksForPage, FormRoute, NEGOTIATED_BY, PageRoute } from './requests/representation.ts';
export { routeMetadata } from './openapi/metadata.ts';
export { Listing, Paging, PathId, Reading, parseReading } from './requests/reading.ts';
export { parseDay, parsePeriod, PeriodQuery } from './requests/period.ts';
export { callerOf, Viewing, type Identity } from './auth/caller.ts';
export { CallerStanding, LogDisclosures, Renewals } from './auth/standing.ts';
export { momentOf } from './requests/moment.ts';
export { FEED_EVENT } from './feed/events.controller.ts';
export { withTotal } from './responses/totals.ts';
export { edgeRejections, malformedField } from './problems/rejections.ts';
export { ApiSchemas, type Schema as JsonSchema } from './openapi/api-schemas.ts';
export { AccessGuard } from './auth/guard.ts';
export { ClockDial } from './operations/clock.controller.ts';
export { waitForLogPosition } from './requests/waiting.ts';
export { WaitingLine } from './waiting-line.ts';
export type { Staleness } from './responses/staleness.ts';
export { PROJECTIONS_PATH } from './operations/projection.controller.ts';
export { OWN_VIEW_PREFIX } from '#engine/runtime/views';
