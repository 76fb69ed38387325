// The governance module: its controllers, command handlers, views and processes.
import { Module } from '@nestjs/common';
import { featureModule } from '#http';
import { AdmissionController } from './deliberation/admission.controller.ts';
import { AmendmentController } from './deliberation/amendment.controller.ts';
import { MeetingController } from './show-of-hands/meeting.controller.ts';
import {
  CallShowOfHandsHandler,
  CountHandsHandler,
  meetingBindings,
  NameTellersHandler,
} from './show-of-hands/meeting.handlers.ts';
import { ClaimController } from './polling/claim.controller.ts';
import { ObjectionController } from './polling/objection.controller.ts';
import { objectionBindings } from './polling/objection.handlers.ts';
import { PollingController } from './polling/polling.controller.ts';
import { pollingBindings } from './polling/polling.handlers.ts';
import { pollingProcesses, pollingViews } from './polling/polling.registry.ts';
import { AftermathController } from './enactment/enactment.controller.ts';
import { enactmentProcesses } from './enactment/enactment.process.ts';
import { CheckingController } from './voting/checking.controller.ts';
import { CommentController } from './deliberation/comment.controller.ts';
import { CarriedController, DelegateController, DelegationController } from './delegation/delegation.controller.ts';
import { delegationsView } from './delegation/delegation.view.ts';
import { departureBindings } from './departure/undertakings.handlers.ts';
import { departureProcesses } from './departure/undertakings.process.ts';
import { deliberationViews } from './deliberation/deliberation.registry.ts';
import { deliberationBindings } from './deliberation/deliberation.handlers.ts';
import { PrivacyController } from './privacy/privacy.controller.ts';
import { privacyBindings } from './privacy/privacy.handlers.ts';
import { sealingProcesses, sealingViews } from './privacy/privacy.registry.ts';
import { ProposalController } from './proposals/proposal.controller.ts';
import { ProtocolController, ResolutionController } from './proposals/protocol.controller.ts';
import { BallotController } from './voting/ballot.controller.ts';
import { DisputeController } from './disputes/dispute.controller.ts';
import { disputeBindings } from './disputes/dispute.handlers.ts';
import { disputesView } from './disputes/dispute.view.ts';
import { CalendarController } from './proposals/calendar.controller.ts';
import { TallyOverTimeController } from './voting/tally-over-time.controller.ts';
import { enactmentBindings, VetoProposalHandler } from './enactment/enactment.handlers.ts';
import { delegationBindings } from './delegation/delegation.handlers.ts';
import { DraftProposalHandler, proposalBindings, SubmitProposalHandler } from './proposals/proposal.handlers.ts';
import {
  CastBallotHandler,
  CloseEarlyHandler,
  votingBindings,
  WithdrawBallotHandler,
} from './voting/voting.handlers.ts';
import { sponsoredAdmissionProcess } from './deliberation/sponsoring.process.ts';
import { ProtocolHistoryController, RevisionController } from './deliberation/texts.controller.ts';
import { protocolStatusView } from './proposals/protocol-status.view.ts';
import { SuspensionController } from './suspensions/suspension.controller.ts';
import { suspensionEndProcess } from './suspensions/suspension.ts';
import { BarrierController, EmergencyController, RallyController } from './sessions/mandates.controller.ts';
import { SessionController } from './sessions/session.controller.ts';
import { MarkAbsentHandler, MarkPresentHandler, sessionBindings } from './sessions/session.handlers.ts';
import { sessionProcesses, sessionViews } from './sessions/session.registry.ts';
import { votingProcesses } from './voting/voting.process.ts';

@Module(
  featureModule({
    controllers: [
      CalendarController,
      ProposalController,
      BallotController,
      PrivacyController,
      CheckingController,
      TallyOverTimeController,
      AftermathController,
      ProtocolController,
      ResolutionController,
      RevisionController,
      ProtocolHistoryController,
      AdmissionController,
      CommentController,
      AmendmentController,
      SuspensionController,
      DisputeController,
      BarrierController,
      EmergencyController,
      RallyController,
      SessionController,
      MeetingController,
      PollingController,
      ClaimController,
      ObjectionController,
      DelegationController,
      DelegateController,
      CarriedController,
    ],
    handlers: [
      DraftProposalHandler,
      SubmitProposalHandler,
      CastBallotHandler,
      WithdrawBallotHandler,
      CloseEarlyHandler,
      CallShowOfHandsHandler,
      NameTellersHandler,
      CountHandsHandler,
      MarkPresentHandler,
      MarkAbsentHandler,
      VetoProposalHandler,
    ],
    bindings: [
      ...proposalBindings,
      ...deliberationBindings,
      ...votingBindings,
      ...privacyBindings,
      ...delegationBindings,
      ...departureBindings,
      ...enactmentBindings,
      ...disputeBindings,
      ...sessionBindings,
      ...meetingBindings,
      ...pollingBindings,
      ...objectionBindings,
    ],
    views: [
      protocolStatusView,
      delegationsView,
      ...deliberationViews,
      disputesView,
      ...sessionViews,
      ...pollingViews,
      ...sealingViews,
    ],
    processes: [
      sponsoredAdmissionProcess,
      ...votingProcesses,
      ...sealingProcesses,
      ...enactmentProcesses,
      suspensionEndProcess,
      ...departureProcesses,
      ...sessionProcesses,
      ...pollingProcesses,
    ],
  }),
)
export class GovernanceModule {}
