import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { handles, type Load, type StreamsOf } from '#runtime';
import { loadActorMembership, loadCharter, loadCommandInvitation } from '../people/people.context.ts';
import { loadImportEntry } from '../register/imported-member.ts';
import { admissionDecider } from './admission.ts';
import { leavingDecider } from './leaving.ts';
import { AdmitFounder, AdmitMember, AdmitRegistered, ApplyForMembership } from './membership.commands.ts';
import { holdsRole, membership, memberStream, type Membership } from '../directory/membership.ts';
import { EndRole, KeepOffice, LayDownRole } from './office.commands.ts';
import { findIndispensableRoles, loadRoleHolders, officeDecider, officeStream } from '../directory/office.ts';
import { officeholdingDecider } from './officeholding.ts';
import {
  AppealDecision,
  ApplyAnew,
  ConfirmStriking,
  ConfirmSuspension,
  DrawJudges,
  JudgeSuspension,
  LeaveCommunity,
  LiftSuspension,
  MoveStriking,
  MoveSuspension,
  RefuseApplication,
  SettleSuspension,
  StopStriking,
  StrikeMember,
  StrikeMissing,
} from './standing.commands.ts';
import { strikingOffDecider } from './striking.ts';
import { loadJudgeCandidates, memberSuspensionDecider } from './suspending.ts';

/** The list of an office lags behind, so the founders and the actor are asked themselves. */
function loadStewards(load: Load, actor: string): string[] {
  const self = loadCharter(load);
  const listed = [...loadRoleHolders('steward', load), ...(self.status === 'absent' ? [] : self.founders), actor];
  return [...new Set(listed)].filter((person) => holdsRole(load(membership, memberStream(person)), 'steward'));
}

const admissionStreams: StreamsOf<typeof admissionDecider> = {
  stream: (command) => memberStream(command.person),
  context: (command, load, act) => ({
    charter: loadCharter(load),
    admitter: loadActorMembership(load, act),
    stewards: command instanceof AdmitMember ? loadStewards(load, act.actor) : [],
    invitation: loadCommandInvitation(command, load),
  }),
};

@CommandHandler(AdmitMember)
export class AdmitMemberHandler extends DeciderHandler(admissionDecider, AdmitMember, admissionStreams) {}

const leavingStreams: StreamsOf<typeof leavingDecider> = {
  stream: (command, { actor }) => memberStream('person' in command ? command.person : actor),
  context: (command, load, act, state: Membership) => ({
    officer: loadActorMembership(load, act),
    indispensable: command instanceof LeaveCommunity ? findIndispensableRoles(state.roles, act.actor, load) : [],
  }),
};

@CommandHandler(RefuseApplication)
export class RefuseApplicationHandler extends DeciderHandler(leavingDecider, RefuseApplication, leavingStreams) {}

@CommandHandler(ApplyAnew)
export class ApplyAnewHandler extends DeciderHandler(leavingDecider, ApplyAnew, leavingStreams) {}

@CommandHandler(LeaveCommunity)
export class LeaveCommunityHandler extends DeciderHandler(leavingDecider, LeaveCommunity, leavingStreams) {}

const memberSuspensionStreams: StreamsOf<typeof memberSuspensionDecider> = {
  stream: (command, { actor }) => memberStream('person' in command ? command.person : actor),
  context: (command, load, act, state: Membership) => {
    const suspends = command instanceof MoveSuspension || command instanceof ConfirmSuspension;
    return {
      officer: loadActorMembership(load, act),
      indispensable: suspends ? findIndispensableRoles(state.roles, command.person, load) : [],
      candidates: command instanceof DrawJudges ? loadJudgeCandidates(state, command.person, load) : [],
    };
  },
};

@CommandHandler(MoveSuspension)
export class MoveSuspensionHandler extends DeciderHandler(
  memberSuspensionDecider,
  MoveSuspension,
  memberSuspensionStreams,
) {}

@CommandHandler(ConfirmSuspension)
export class ConfirmSuspensionHandler extends DeciderHandler(
  memberSuspensionDecider,
  ConfirmSuspension,
  memberSuspensionStreams,
) {}

@CommandHandler(LiftSuspension)
export class LiftSuspensionHandler extends DeciderHandler(
  memberSuspensionDecider,
  LiftSuspension,
  memberSuspensionStreams,
) {}

@CommandHandler(AppealDecision)
export class AppealDecisionHandler extends DeciderHandler(
  memberSuspensionDecider,
  AppealDecision,
  memberSuspensionStreams,
) {}

@CommandHandler(JudgeSuspension)
export class JudgeSuspensionHandler extends DeciderHandler(
  memberSuspensionDecider,
  JudgeSuspension,
  memberSuspensionStreams,
) {}

const strikingOffStreams: StreamsOf<typeof strikingOffDecider> = {
  stream: ({ person: of }) => memberStream(of),
  context: async (command, load, act, state: Membership) => ({
    officer: loadActorMembership(load, act),
    entered:
      command instanceof MoveStriking || command instanceof StrikeMissing
        ? await loadImportEntry(command.person, load)
        : undefined,
    indispensable: command instanceof StrikeMember ? findIndispensableRoles(state.roles, command.person, load) : [],
  }),
};

@CommandHandler(MoveStriking)
export class MoveStrikingHandler extends DeciderHandler(strikingOffDecider, MoveStriking, strikingOffStreams) {}

@CommandHandler(ConfirmStriking)
export class ConfirmStrikingHandler extends DeciderHandler(strikingOffDecider, ConfirmStriking, strikingOffStreams) {}

@CommandHandler(StopStriking)
export class StopStrikingHandler extends DeciderHandler(strikingOffDecider, StopStriking, strikingOffStreams) {}

const officeholdingStreams: StreamsOf<typeof officeholdingDecider> = {
  stream: (command, { actor }) => memberStream('person' in command ? command.person : actor),
  context: (command, load, { actor }, { roles }) => ({
    indispensable: findIndispensableRoles(
      roles.filter((role) => role === command.role),
      'person' in command ? command.person : actor,
      load,
    ),
  }),
};

@CommandHandler(LayDownRole)
export class LayDownRoleHandler extends DeciderHandler(officeholdingDecider, LayDownRole, officeholdingStreams) {}

export const serviceCommands = [
  handles(admissionDecider, [ApplyForMembership, AdmitFounder, AdmitRegistered], admissionStreams),
  handles(memberSuspensionDecider, [DrawJudges, SettleSuspension], memberSuspensionStreams),
  handles(strikingOffDecider, [StrikeMember, StrikeMissing], strikingOffStreams),
  handles(officeDecider, [KeepOffice], {
    stream: (command) => officeStream(command.role),
    context: (command, load) => ({ holder: load(membership, memberStream(command.person)) }),
  }),
  handles(officeholdingDecider, [EndRole], officeholdingStreams),
];
