// The application: the HTTP edge, every feature's module, and the web frame.
import { Module, type DynamicModule, type Type } from '@nestjs/common';
import { HttpModule, type EdgeParts } from '#engine/http/http.module.ts';
import { AdoptionModule } from '#chronicle/adoption/adoption.module.ts';
import { DashboardsModule } from '#chronicle/dashboards/dashboards.module.ts';
import { DisplaysModule } from '#chronicle/displays/displays.module.ts';
import { DocumentariesModule } from '#chronicle/documentaries/documentaries.module.ts';
import { LiveModule } from '#chronicle/live/live.module.ts';
import { MediaModule } from '#chronicle/media/media.module.ts';
import { NeighboursModule } from '#chronicle/neighbours/neighbours.module.ts';
import { StoriesModule } from '#chronicle/stories/stories.module.ts';
import { AccessKeysModule } from '#community/access-keys/access-keys.module.ts';
import { CharterModule } from '#community/charter/charter.module.ts';
import { DirectoryModule } from '#community/directory/directory.module.ts';
import { EvidenceModule } from '#community/evidence/evidence.module.ts';
import { FoundingModule } from '#community/founding/founding.module.ts';
import { MembershipModule } from '#community/membership/membership.module.ts';
import { PartiesModule } from '#community/parties/parties.module.ts';
import { PeopleModule } from '#community/people/people.module.ts';
import { PhonesModule } from '#community/phones/phones.module.ts';
import { RegisterModule } from '#community/register/register.module.ts';
import { ContainersModule } from '#custody/containers/containers.module.ts';
import { CorrectionsModule } from '#custody/corrections/corrections.module.ts';
import { CountsModule } from '#custody/counts/counts.module.ts';
import { FactorsModule } from '#custody/factors/factors.module.ts';
import { ImpactModule } from '#custody/impact/impact.module.ts';
import { HandoversModule } from '#custody/handovers/handovers.module.ts';
import { HeapsModule } from '#custody/heaps/heaps.module.ts';
import { IntakeModule } from '#custody/intake/intake.module.ts';
import { LedgerModule } from '#custody/ledger/ledger.module.ts';
import { LimitsModule } from '#custody/limits/limits.module.ts';
import { LotsModule } from '#custody/lots/lots.module.ts';
import { MovementsModule } from '#custody/movements/movements.module.ts';
import { BroughtModule } from '#custody/brought/brought.module.ts';
import { NamesModule } from '#custody/names/names.module.ts';
import { RunsModule } from '#custody/runs/runs.module.ts';
import { LoansModule } from '#custody/loans/loans.module.ts';
import { BreachesModule } from '#custody/breaches/breaches.module.ts';
import { TradeModule } from '#custody/trade/trade.module.ts';
import { RecordedHandoversModule } from '#custody/recorded-handovers/recorded-handovers.module.ts';
import { TicketsModule } from '#custody/tickets/tickets.module.ts';
import { TrustModule } from '#custody/trust/trust.module.ts';
import { CallsForHelpModule } from '#defence/calls-for-help/calls-for-help.module.ts';
import { DefenceLogModule } from '#defence/defence-log/defence-log.module.ts';
import { GatheringsModule } from '#defence/gatherings/gatherings.module.ts';
import { IncidentsModule } from '#defence/incidents/incidents.module.ts';
import { NetworkModule } from '#defence/network/network.module.ts';
import { ResponseModule } from '#defence/response/response.module.ts';
import { SabotageModule } from '#defence/sabotage/sabotage.module.ts';
import { SiphoningModule } from '#defence/siphoning/siphoning.module.ts';
import { CountingModule } from '#governance/counting/counting.module.ts';
import { DelegationModule } from '#governance/delegation/delegation.module.ts';
import { DeliberationModule } from '#governance/deliberation/deliberation.module.ts';
import { DepartureModule } from '#governance/departure/departure.module.ts';
import { DisputesModule } from '#governance/disputes/disputes.module.ts';
import { EnactmentModule } from '#governance/enactment/enactment.module.ts';
import { MandatesModule } from '#governance/mandates/mandates.module.ts';
import { PaperVotesModule } from '#governance/paper-votes/paper-votes.module.ts';
import { PollsModule } from '#governance/polls/polls.module.ts';
import { PrivacyModule } from '#governance/privacy/privacy.module.ts';
import { ProposalsModule } from '#governance/proposals/proposals.module.ts';
import { CouncilTableModule } from '#governance/council-table/council-table.module.ts';
import { RoomModule } from '#governance/room/room.module.ts';
import { SessionsModule } from '#governance/sessions/sessions.module.ts';
import { ShowOfHandsModule } from '#governance/show-of-hands/show-of-hands.module.ts';
import { SuspensionsModule } from '#governance/suspensions/suspensions.module.ts';
import { VotingModule } from '#governance/voting/voting.module.ts';
import { CaseFilesModule } from '#history/case-files/case-files.module.ts';
import { CasesModule } from '#history/cases/cases.module.ts';
import { ProofsModule } from '#history/proofs/proofs.module.ts';
import { RecordModule } from '#history/record/record.module.ts';
import { AlertsModule } from '#personal/alerts/alerts.module.ts';
import { ErasureModule } from '#personal/erasure/erasure.module.ts';
import { LeaversModule } from '#personal/leavers/leavers.module.ts';
import { MyPageModule } from '#personal/my-page/my-page.module.ts';
import { NoticesModule } from '#personal/notices/notices.module.ts';
import { SiteModule } from '#web/site/site.module.ts';
import { RestoresModule } from '#community/restores/restores.module.ts';

/**
 * Tasks that are equally urgent are shown in the order of their modules.
 * Worker threads cannot load Nest, so registry.ts has a list of its own.
 */
export const FEATURE_MODULES: readonly Type[] = [
  DefenceLogModule,
  SabotageModule,
  DeliberationModule,
  PollsModule,
  ProposalsModule,
  VotingModule,
  CountingModule,
  DelegationModule,
  EnactmentModule,
  SuspensionsModule,
  DepartureModule,
  PaperVotesModule,
  PrivacyModule,
  MandatesModule,
  SessionsModule,
  ShowOfHandsModule,
  RoomModule,
  CouncilTableModule,
  LotsModule,
  MovementsModule,
  ImpactModule,
  LimitsModule,
  TrustModule,
  IntakeModule,
  CorrectionsModule,
  HandoversModule,
  TicketsModule,
  HeapsModule,
  CountsModule,
  ContainersModule,
  RunsModule,
  LedgerModule,
  NamesModule,
  BroughtModule,
  FactorsModule,
  RecordedHandoversModule,
  TradeModule,
  BreachesModule,
  LoansModule,
  FoundingModule,
  CharterModule,
  DirectoryModule,
  PeopleModule,
  PhonesModule,
  MembershipModule,
  PartiesModule,
  RegisterModule,
  EvidenceModule,
  DisputesModule,
  RecordModule,
  CasesModule,
  CaseFilesModule,
  ProofsModule,
  IncidentsModule,
  CallsForHelpModule,
  GatheringsModule,
  SiphoningModule,
  NetworkModule,
  ResponseModule,
  MediaModule,
  StoriesModule,
  LiveModule,
  DashboardsModule,
  DisplaysModule,
  DocumentariesModule,
  NeighboursModule,
  AdoptionModule,
  AlertsModule,
  ErasureModule,
  LeaversModule,
  NoticesModule,
  MyPageModule,
  AccessKeysModule,
  RestoresModule,
];

@Module({})
export class AppModule {
  static of(parts: EdgeParts): DynamicModule {
    return { module: AppModule, imports: [HttpModule.of(parts), SiteModule.of(FEATURE_MODULES), ...FEATURE_MODULES] };
  }
}
