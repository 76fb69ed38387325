// Handlers for the community's commands.
import { SIGN_IN_KEY, type Act } from '#kernel';
import { handles, type CommandBinding, type Load } from '#runtime';
import { admissionDecider } from './membership/admission.ts';
import { charter, CHARTER_STREAM } from './charter/charter.ts';
import { ChooseNotices, ConfirmContact, EnterContact, WithdrawContact } from './people/contact.commands.ts';
import { contact, contactCode, contactDecider, contactStream, CONTACT_KEY } from './people/contact.ts';
import { AcceptCharter, FoundCommunity, ReplaceFounderInvitation } from './charter/founding.commands.ts';
import { RecordDisclosure } from './people/disclosure.commands.ts';
import { disclosureDecider, disclosureStream } from './people/disclosure.ts';
import { foundingDecider } from './charter/founding.ts';
import {
  AcceptInvitation,
  AnswerPoster,
  InviteMember,
  InviteRepresentative,
  RevokeInvitation,
} from './people/invitation.commands.ts';
import {
  codeHash,
  invitation,
  invitationCode,
  invitationStream,
  INVITATION_KEY,
  type Invitation,
} from './people/invitation.ts';
import { invitationAcceptanceDecider, invitationDecider } from './people/inviting.ts';
import { letterCode, normaliseLetterCode } from './people/letter-code.ts';
import { leavingDecider } from './membership/leaving.ts';
import { personLinkingDecider, tokenDecider } from './people/linking.ts';
import { AdmitFounder, AdmitMember, AdmitRegistered, ApplyForMembership } from './membership/membership.commands.ts';
import { membership, memberStream, type Membership } from './membership/membership.ts';
import { EndRole, KeepOffice, LayDownRole } from './membership/office.commands.ts';
import { findIndispensableRoles, officeDecider, officeStream } from './membership/office.ts';
import { officeholdingDecider } from './membership/officeholding.ts';
import {
  AppointRepresentative,
  DeclareAffiliate,
  RegisterParty,
  RemoveRepresentative,
  StrikeOffAffiliate,
} from './parties/party.commands.ts';
import { party, partyStream } from './parties/party.ts';
import { LinkPerson, MintToken } from './people/person.commands.ts';
import { person, personStream, type Person } from './people/person.ts';
import {
  ClaimPerson,
  ConfirmRelinking,
  MoveRelinking,
  ReplaceIdentity,
  StopRelinking,
} from './people/relinking.commands.ts';
import { RenewSignIn, SignIn, SignInByLink, SignOut } from './people/sign-in.commands.ts';
import { signInLinkCode, signInDecider, signInStream } from './people/sign-in.ts';
import { relinkingDecider } from './people/relinking.ts';
import { loadImportEntry } from './register/imported-member.ts';
import { representationDecider } from './parties/representation.ts';
import {
  AppealDecision,
  ApplyAnew,
  ConfirmSuspension,
  DrawJudges,
  JudgeSuspension,
  LeaveCommunity,
  LiftSuspension,
  MoveSuspension,
  RefuseApplication,
  SettleSuspension,
  ConfirmStriking,
  MoveStriking,
  StopStriking,
  StrikeMember,
  StrikeMissing,
} from './membership/standing.commands.ts';
import { strikingOffDecider } from './membership/striking.ts';
import { loadJudgeCandidates, memberSuspensionDecider } from './membership/suspending.ts';

const loadCharter = (load: Load) => load(charter, CHARTER_STREAM);
const loadActorMembership = (load: Load, { actor }: Act) => load(membership, memberStream(actor));
const invitationCodeHasher =
  (load: Load) =>
  (id: string): string =>
    codeHash(invitationCode(load.key(INVITATION_KEY), id));
const loadCommandInvitation = (command: object, load: Load): Invitation =>
  'invitation' in command && typeof command.invitation === 'string'
    ? load(invitation, invitationStream(command.invitation))
    : invitation.initial;

export const communityBindings: readonly CommandBinding[] = [
  handles(foundingDecider, [FoundCommunity, AcceptCharter, ReplaceFounderInvitation], {
    stream: () => CHARTER_STREAM,
    context: (command, load, { actor }) => ({
      codeHashOf: invitationCodeHasher(load),
      person: load(person, personStream(actor)),
      isTaken: loadCommandInvitation(command, load).status === 'accepted',
    }),
  }),
  handles(invitationDecider, [InviteMember, InviteRepresentative, RevokeInvitation], {
    stream: (command, { newId }) => invitationStream('invitation' in command ? command.invitation : newId()),
    context: (command, load, act) => ({
      charter: loadCharter(load),
      membership: loadActorMembership(load, act),
      party: 'party' in command ? load(party, partyStream(command.party)) : party.initial,
      codeHashOf: invitationCodeHasher(load),
    }),
  }),
  handles(invitationAcceptanceDecider, [AcceptInvitation, AnswerPoster], {
    stream: (command) => invitationStream(command.invitation),
    context: (command, load, act) => ({
      ...('poster' in command ? { poster: load(invitation, invitationStream(command.poster)) } : {}),
      charter: loadCharter(load),
      person: load(person, personStream(act.actor)),
      membership: loadActorMembership(load, act),
    }),
  }),
  handles(personLinkingDecider, [LinkPerson], {
    stream: (command) => personStream(command.person),
    context: (command, load) => ({ charter: loadCharter(load), invitation: loadCommandInvitation(command, load) }),
  }),
  handles(tokenDecider, [MintToken], {
    stream: (command) => personStream(command.person),
    context: (command, load, _, state: Person) => ({
      charter: loadCharter(load),
      contact: load(contact, contactStream(state.claims?.person ?? command.person)),
    }),
  }),
  handles(signInDecider, [SignIn, SignInByLink, RenewSignIn, SignOut], {
    stream: (command, { actor }) => signInStream('person' in command ? command.person : actor),
    context: (command, load, { actor }) => ({
      charter: loadCharter(load),
      of: load(person, personStream('person' in command ? command.person : actor)),
      linkCodeOf: (link) => signInLinkCode(load.key(SIGN_IN_KEY), link),
    }),
  }),
  handles(relinkingDecider, [MoveRelinking, ClaimPerson, ConfirmRelinking, StopRelinking, ReplaceIdentity], {
    stream: (command, { actor }) => personStream(command instanceof ClaimPerson ? actor : command.person),
    context: async (command, load, act, { claims }: Person) => {
      const other =
        command instanceof ClaimPerson
          ? command.person
          : command instanceof ConfirmRelinking
            ? command.identity
            : undefined;
      return {
        officer: loadActorMembership(load, act),
        standing: load(membership, memberStream(command.person)),
        other: other === undefined ? person.initial : load(person, personStream(other)),
        claimed: claims && load(person, personStream(claims.person)),
        entered: await loadImportEntry(command.person, load),
        codeHashOf: invitationCodeHasher(load),
        letterHashOf: (id) => codeHash(normaliseLetterCode(letterCode(load.key(INVITATION_KEY), id))),
      };
    },
  }),
  handles(admissionDecider, [ApplyForMembership, AdmitFounder, AdmitRegistered, AdmitMember], {
    stream: (command) => memberStream(command.person),
    context: (command, load, act) => ({
      charter: loadCharter(load),
      admitter: loadActorMembership(load, act),
      invitation: loadCommandInvitation(command, load),
    }),
  }),
  handles(leavingDecider, [RefuseApplication, ApplyAnew, LeaveCommunity], {
    stream: (command, { actor }) => memberStream('person' in command ? command.person : actor),
    context: (command, load, act, state: Membership) => ({
      officer: loadActorMembership(load, act),
      indispensable: command instanceof LeaveCommunity ? findIndispensableRoles(state.roles, act.actor, load) : [],
    }),
  }),
  handles(
    memberSuspensionDecider,
    [MoveSuspension, ConfirmSuspension, LiftSuspension, AppealDecision, DrawJudges, JudgeSuspension, SettleSuspension],
    {
      stream: (command, { actor }) => memberStream('person' in command ? command.person : actor),
      context: (command, load, act, state: Membership) => {
        const suspends = command instanceof MoveSuspension || command instanceof ConfirmSuspension;
        return {
          officer: loadActorMembership(load, act),
          indispensable: suspends ? findIndispensableRoles(state.roles, command.person, load) : [],
          candidates: command instanceof DrawJudges ? loadJudgeCandidates(state, command.person, load) : [],
        };
      },
    },
  ),
  handles(contactDecider, [EnterContact, ConfirmContact, WithdrawContact, ChooseNotices], {
    stream: (_, { actor }) => contactStream(actor),
    context: (_, load) => ({ codeOf: (id) => contactCode(load.key(CONTACT_KEY), id) }),
  }),
  handles(disclosureDecider, [RecordDisclosure], { stream: ({ reader }, { now }) => disclosureStream(reader, now) }),
  handles(strikingOffDecider, [MoveStriking, ConfirmStriking, StopStriking, StrikeMember, StrikeMissing], {
    stream: ({ person: of }) => memberStream(of),
    context: async (command, load, act, state: Membership) => ({
      officer: loadActorMembership(load, act),
      entered:
        command instanceof MoveStriking || command instanceof StrikeMissing
          ? await loadImportEntry(command.person, load)
          : undefined,
      indispensable: command instanceof StrikeMember ? findIndispensableRoles(state.roles, command.person, load) : [],
    }),
  }),
  handles(officeDecider, [KeepOffice], {
    stream: (command) => officeStream(command.role),
    context: (command, load) => ({ holder: load(membership, memberStream(command.person)) }),
  }),
  handles(officeholdingDecider, [EndRole, LayDownRole], {
    stream: (command, { actor }) => memberStream('person' in command ? command.person : actor),
    context: (command, load, { actor }, { roles }) => ({
      indispensable: findIndispensableRoles(
        roles.filter((role) => role === command.role),
        'person' in command ? command.person : actor,
        load,
      ),
    }),
  }),
  handles(
    representationDecider,
    [RegisterParty, AppointRepresentative, RemoveRepresentative, DeclareAffiliate, StrikeOffAffiliate],
    {
      stream: (command, { newId }) => partyStream('party' in command ? command.party : newId()),
      context: (command, load, act) => ({
        charter: loadCharter(load),
        membership: loadActorMembership(load, act),
        invitation: loadCommandInvitation(command, load),
        affiliate: 'affiliate' in command ? load(party, partyStream(command.affiliate)) : party.initial,
      }),
    },
  ),
];
