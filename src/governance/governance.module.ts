// Governance's wiring: routes, deciders with their context, views, processes.
import { Module } from '@nestjs/common';
import { domainRoom } from '../http/index.ts';
import { AdmissionController } from './deliberation/admission.controller.ts';
import { AmendmentController } from './deliberation/amendment.controller.ts';
import { ClaimController } from './polling/claim.controller.ts';
import { ObjectionController } from './polling/objection.controller.ts';
import { objectionHandlings } from './polling/objection.handlings.ts';
import { PollingController } from './polling/polling.controller.ts';
import { pollingHandlings } from './polling/polling.handlings.ts';
import { pollingProcesses, pollingViews } from './polling/polling.registry.ts';
import { AftermathController } from './aftermath/aftermath.controller.ts';
import { aftermathProcesses } from './aftermath/aftermath.process.ts';
import { CheckingController } from './voting/checking.controller.ts';
import { CommentController } from './deliberation/comment.controller.ts';
import { CarriedController, DelegateController, DelegationController } from './delegation/delegation.controller.ts';
import { delegationsView } from './delegation/delegation.view.ts';
import { departureHandlings } from './departure/undertakings.handlings.ts';
import { departureProcesses } from './departure/undertakings.process.ts';
import { deliberationViews } from './deliberation/deliberation.registry.ts';
import { deliberationHandlings } from './deliberation/deliberation.handlings.ts';
import { PrivacyController } from './privacy/privacy.controller.ts';
import { privacyHandlings } from './privacy/privacy.handlings.ts';
import { sealingProcesses, sealingViews } from './privacy/privacy.registry.ts';
import { ProposalController } from './proposal/proposal.controller.ts';
import { ProtocolController, ResolutionController } from './proposal/protocol.controller.ts';
import { BallotController } from './voting/ballot.controller.ts';
import { DisputeController } from './aftermath/dispute.controller.ts';
import { disputeHandlings } from './aftermath/dispute.handlings.ts';
import { disputesView } from './aftermath/dispute.view.ts';
import { CalendarController } from './proposal/calendar.controller.ts';
import { TallyOverTimeController } from './voting/tally-over-time.controller.ts';
import { aftermathHandlings } from './aftermath/aftermath.handlings.ts';
import { delegationHandlings } from './delegation/delegation.handlings.ts';
import { proposalHandlings } from './proposal/proposal.handlings.ts';
import { votingHandlings } from './voting/voting.handlings.ts';
import { admittingSponsored } from './deliberation/sponsoring.process.ts';
import { ProtocolHistoryController, RevisionController } from './deliberation/texts.controller.ts';
import { protocolStatus } from './proposal/protocol-status.view.ts';
import { SuspensionController } from './aftermath/suspension.controller.ts';
import { suspensionsEnding } from './aftermath/suspension.ts';
import { BarrierController, EmergencyController, RallyController } from './session/mandates.controller.ts';
import { SessionController } from './session/session.controller.ts';
import { sessionHandlings } from './session/session.handlings.ts';
import { sessionProcesses, sessionViews } from './session/session.registry.ts';
import { votingProcesses } from './voting/voting.process.ts';

@Module(
  domainRoom({
    controllers: [
      CalendarController, ProposalController, BallotController, PrivacyController, CheckingController, TallyOverTimeController, AftermathController, ProtocolController, ResolutionController, RevisionController, ProtocolHistoryController, AdmissionController,
      CommentController, AmendmentController, SuspensionController, DisputeController,
      BarrierController, EmergencyController, RallyController, SessionController, PollingController, ClaimController, ObjectionController,
      DelegationController, DelegateController, CarriedController,
    ],
    handlings: [...proposalHandlings, ...deliberationHandlings, ...votingHandlings, ...privacyHandlings, ...delegationHandlings, ...departureHandlings, ...aftermathHandlings, ...disputeHandlings, ...sessionHandlings, ...pollingHandlings, ...objectionHandlings],
    views: [protocolStatus, delegationsView, ...deliberationViews, disputesView, ...sessionViews, ...pollingViews, ...sealingViews],
    processes: [admittingSponsored, ...votingProcesses, ...sealingProcesses, ...aftermathProcesses, suspensionsEnding, ...departureProcesses, ...sessionProcesses, ...pollingProcesses],
  }),
)
export class GovernanceModule {}
