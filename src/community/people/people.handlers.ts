// Command handlers for people, their invitations and their sign-ins.
import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { SIGN_IN_KEY } from '#kernel';
import { handles, type StreamsOf } from '#runtime';
import { membership, memberStream } from '../directory/membership.ts';
import { loadRoleHolders } from '../directory/office.ts';
import { party, partyStream } from '../directory/party.ts';
import { loadImportEntry } from '../register/imported-member.ts';
import { ChooseNotices, ConfirmContact, EnterContact, WithdrawContact } from './contact.commands.ts';
import { contact, CONTACT_KEY, deriveContactCode, contactDecider, contactStream } from './contact.ts';
import { RecordDisclosure } from './disclosure.commands.ts';
import { disclosureDecider, disclosureStream } from './disclosure.ts';
import {
  AcceptInvitation,
  AnswerPoster,
  InviteMember,
  InviteRepresentative,
  RevokeInvitation,
} from './invitation.commands.ts';
import { hashSecretCode, invitation, INVITATION_KEY, invitationStream } from './invitation.ts';
import { invitationAcceptanceDecider, invitationDecider } from './inviting.ts';
import { deriveLetterCode, normaliseLetterCode } from './letter-code.ts';
import { personLinkingDecider, tokenDecider } from './linking.ts';
import {
  createInvitationCodeHasher,
  loadActorMembership,
  loadCharter,
  loadCommandInvitation,
} from './people.context.ts';
import { EndTokens, LinkPerson, MintToken } from './person.commands.ts';
import { person, personStream, type Person } from '../directory/person.ts';
import { ClaimPerson, ConfirmRelinking, MoveRelinking, ReplaceIdentity, StopRelinking } from './relinking.commands.ts';
import { relinkingDecider } from './relinking.ts';
import { RenewSignIn, SignIn, SignInByLink, SignOut } from './sign-in.commands.ts';
import { signInDecider, signInLinkCode, signInStream } from './sign-in.ts';

const invitationStreams: StreamsOf<typeof invitationDecider> = {
  stream: (command, { newId }) => invitationStream('invitation' in command ? command.invitation : newId()),
  context: (command, load, act) => ({
    charter: loadCharter(load),
    membership: loadActorMembership(load, act),
    party: 'party' in command ? load(party, partyStream(command.party)) : party.initial,
    codeHashOf: createInvitationCodeHasher(load),
  }),
};

@CommandHandler(InviteMember)
export class InviteMemberHandler extends DeciderHandler(invitationDecider, InviteMember, invitationStreams) {}

@CommandHandler(InviteRepresentative)
export class InviteRepresentativeHandler extends DeciderHandler(
  invitationDecider,
  InviteRepresentative,
  invitationStreams,
) {}

@CommandHandler(RevokeInvitation)
export class RevokeInvitationHandler extends DeciderHandler(invitationDecider, RevokeInvitation, invitationStreams) {}

const invitationAcceptanceStreams: StreamsOf<typeof invitationAcceptanceDecider> = {
  stream: (command) => invitationStream(command.invitation),
  context: (command, load, act) => ({
    ...('poster' in command ? { poster: load(invitation, invitationStream(command.poster)) } : {}),
    charter: loadCharter(load),
    person: load(person, personStream(act.actor)),
    membership: loadActorMembership(load, act),
  }),
};

@CommandHandler(AcceptInvitation)
export class AcceptInvitationHandler extends DeciderHandler(
  invitationAcceptanceDecider,
  AcceptInvitation,
  invitationAcceptanceStreams,
) {}

@CommandHandler(AnswerPoster)
export class AnswerPosterHandler extends DeciderHandler(
  invitationAcceptanceDecider,
  AnswerPoster,
  invitationAcceptanceStreams,
) {}

@CommandHandler(MintToken)
export class MintTokenHandler extends DeciderHandler(tokenDecider, MintToken, {
  stream: (command, { actor }) => personStream(command.person ?? actor),
  context: (command, load, { actor }, state: Person) => ({
    charter: loadCharter(load),
    contact: load(contact, contactStream(state.claims?.person ?? command.person ?? actor)),
  }),
}) {}

@CommandHandler(EndTokens)
export class EndTokensHandler extends DeciderHandler(tokenDecider, EndTokens, {
  stream: (_, { actor }) => personStream(actor),
  context: (_, load) => ({ charter: loadCharter(load) }),
}) {}

const signInStreams: StreamsOf<typeof signInDecider> = {
  stream: (command, { actor }) => signInStream('person' in command ? command.person : actor),
  context: (command, load, { actor }) => ({
    charter: loadCharter(load),
    of: load(person, personStream('person' in command ? command.person : actor)),
    linkCodeOf: (link) => signInLinkCode(load.key(SIGN_IN_KEY), link),
  }),
};

@CommandHandler(SignIn)
export class SignInHandler extends DeciderHandler(signInDecider, SignIn, signInStreams) {}

@CommandHandler(SignInByLink)
export class SignInByLinkHandler extends DeciderHandler(signInDecider, SignInByLink, signInStreams) {}

@CommandHandler(SignOut)
export class SignOutHandler extends DeciderHandler(signInDecider, SignOut, signInStreams) {}

const relinkingStreams: StreamsOf<typeof relinkingDecider> = {
  stream: (command, { actor }) => personStream(command instanceof ClaimPerson ? actor : command.person),
  context: async (command, load, act, { claims }: Person) => {
    const other =
      command instanceof ClaimPerson
        ? command.person
        : command instanceof ConfirmRelinking
          ? command.identity
          : undefined;
    const self = loadCharter(load);
    return {
      rules: self.status === 'absent' ? undefined : self.rules,
      stewards: command instanceof ConfirmRelinking ? loadRoleHolders('steward', load) : [],
      officer: loadActorMembership(load, act),
      standing: load(membership, memberStream(command.person)),
      other: other === undefined ? person.initial : load(person, personStream(other)),
      claimed: claims && load(person, personStream(claims.person)),
      entered: await loadImportEntry(command.person, load),
      codeHashOf: createInvitationCodeHasher(load),
      letterHashOf: (id) => hashSecretCode(normaliseLetterCode(deriveLetterCode(load.key(INVITATION_KEY), id))),
    };
  },
};

@CommandHandler(MoveRelinking)
export class MoveRelinkingHandler extends DeciderHandler(relinkingDecider, MoveRelinking, relinkingStreams) {}

@CommandHandler(ClaimPerson)
export class ClaimPersonHandler extends DeciderHandler(relinkingDecider, ClaimPerson, relinkingStreams) {}

@CommandHandler(ConfirmRelinking)
export class ConfirmRelinkingHandler extends DeciderHandler(relinkingDecider, ConfirmRelinking, relinkingStreams) {}

@CommandHandler(StopRelinking)
export class StopRelinkingHandler extends DeciderHandler(relinkingDecider, StopRelinking, relinkingStreams) {}

const contactStreams: StreamsOf<typeof contactDecider> = {
  stream: (_, { actor }) => contactStream(actor),
  context: (_, load) => ({ codeOf: (id) => deriveContactCode(load.key(CONTACT_KEY), id) }),
};

@CommandHandler(EnterContact)
export class EnterContactHandler extends DeciderHandler(contactDecider, EnterContact, contactStreams) {}

@CommandHandler(ConfirmContact)
export class ConfirmContactHandler extends DeciderHandler(contactDecider, ConfirmContact, contactStreams) {}

@CommandHandler(WithdrawContact)
export class WithdrawContactHandler extends DeciderHandler(contactDecider, WithdrawContact, contactStreams) {}

@CommandHandler(ChooseNotices)
export class ChooseNoticesHandler extends DeciderHandler(contactDecider, ChooseNotices, contactStreams) {}

export const serviceCommands = [
  handles(personLinkingDecider, [LinkPerson], {
    stream: (command) => personStream(command.person),
    context: (command, load) => ({ charter: loadCharter(load), invitation: loadCommandInvitation(command, load) }),
  }),
  handles(signInDecider, [RenewSignIn], signInStreams),
  handles(relinkingDecider, [ReplaceIdentity], relinkingStreams),
  handles(disclosureDecider, [RecordDisclosure], { stream: ({ reader }, { now }) => disclosureStream(reader, now) }),
];
