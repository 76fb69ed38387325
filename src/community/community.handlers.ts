// Handlers for the community's commands.
import { SIGN_IN_KEY, type Act } from '#kernel';
import { handles, type CommandBinding, type Load } from '#runtime';
import { admission } from './membership/admission.ts';
import { charter, CHARTER_STREAM } from './charter/charter.ts';
import { ChooseNotices, ConfirmContact, EnterContact, WithdrawContact } from './people/contact.commands.ts';
import { contact, contactCode, contacting, contactStream, CONTACT_KEY } from './people/contact.ts';
import { AcceptCharter, FoundCommunity, ReplaceFounderInvitation } from './charter/founding.commands.ts';
import { RecordDisclosure } from './people/disclosure.commands.ts';
import { disclosure, disclosureStream } from './people/disclosure.ts';
import { founding } from './charter/founding.ts';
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
import { accepting, inviting } from './people/inviting.ts';
import { letterCode, typedLetterCode } from './people/letter-code.ts';
import { leaving } from './membership/leaving.ts';
import { linking, minting } from './people/linking.ts';
import { AdmitFounder, AdmitMember, AdmitRegistered, ApplyForMembership } from './membership/membership.commands.ts';
import { membership, memberStream, type Membership } from './membership/membership.ts';
import { EndRole, KeepOffice, LayDownRole } from './membership/office.commands.ts';
import { indispensable, office, officeStream } from './membership/office.ts';
import { officeholding } from './membership/officeholding.ts';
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
import { signInLinkCode, signIns, signInStream } from './people/sign-in.ts';
import { relinking } from './people/relinking.ts';
import { enteredAs } from './register/entered.ts';
import { representation } from './parties/representation.ts';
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
import { strikingOff } from './membership/striking.ts';
import { judgesFor, suspending } from './membership/suspending.ts';

const loadCharter = (load: Load) => load(charter, CHARTER_STREAM);
const membershipOf = (load: Load, { actor }: Act) => load(membership, memberStream(actor));
const codeHashes =
  (load: Load) =>
  (id: string): string =>
    codeHash(invitationCode(load.key(INVITATION_KEY), id));
const invitationNamed = (command: object, load: Load): Invitation =>
  'invitation' in command && typeof command.invitation === 'string'
    ? load(invitation, invitationStream(command.invitation))
    : invitation.initial;

export const communityBindings: readonly CommandBinding[] = [
  handles(founding, [FoundCommunity, AcceptCharter, ReplaceFounderInvitation], {
    stream: () => CHARTER_STREAM,
    context: (command, load, { actor }) => ({
      codeHashOf: codeHashes(load),
      person: load(person, personStream(actor)),
      isTaken: invitationNamed(command, load).status === 'accepted',
    }),
  }),
  handles(inviting, [InviteMember, InviteRepresentative, RevokeInvitation], {
    stream: (command, { newId }) => invitationStream('invitation' in command ? command.invitation : newId()),
    context: (command, load, act) => ({
      charter: loadCharter(load),
      membership: membershipOf(load, act),
      party: 'party' in command ? load(party, partyStream(command.party)) : party.initial,
      codeHashOf: codeHashes(load),
    }),
  }),
  handles(accepting, [AcceptInvitation, AnswerPoster], {
    stream: (command) => invitationStream(command.invitation),
    context: (command, load, act) => ({
      ...('poster' in command ? { poster: load(invitation, invitationStream(command.poster)) } : {}),
      charter: loadCharter(load),
      person: load(person, personStream(act.actor)),
      membership: membershipOf(load, act),
    }),
  }),
  handles(linking, [LinkPerson], {
    stream: (command) => personStream(command.person),
    context: (command, load) => ({ charter: loadCharter(load), invitation: invitationNamed(command, load) }),
  }),
  handles(minting, [MintToken], {
    stream: (command) => personStream(command.person),
    context: (command, load, _, state: Person) => ({
      charter: loadCharter(load),
      contact: load(contact, contactStream(state.claims?.person ?? command.person)),
    }),
  }),
  handles(signIns, [SignIn, SignInByLink, RenewSignIn, SignOut], {
    stream: (command, { actor }) => signInStream('person' in command ? command.person : actor),
    context: (command, load, { actor }) => ({
      charter: loadCharter(load),
      of: load(person, personStream('person' in command ? command.person : actor)),
      linkCodeOf: (link) => signInLinkCode(load.key(SIGN_IN_KEY), link),
    }),
  }),
  handles(relinking, [MoveRelinking, ClaimPerson, ConfirmRelinking, StopRelinking, ReplaceIdentity], {
    stream: (command, { actor }) => personStream(command instanceof ClaimPerson ? actor : command.person),
    context: async (command, load, act, { claims }: Person) => {
      const other =
        command instanceof ClaimPerson
          ? command.person
          : command instanceof ConfirmRelinking
            ? command.identity
            : undefined;
      return {
        officer: membershipOf(load, act),
        standing: load(membership, memberStream(command.person)),
        other: other === undefined ? person.initial : load(person, personStream(other)),
        claimed: claims && load(person, personStream(claims.person)),
        entered: await enteredAs(command.person, load),
        codeHashOf: codeHashes(load),
        letterHashOf: (id) => codeHash(typedLetterCode(letterCode(load.key(INVITATION_KEY), id))),
      };
    },
  }),
  handles(admission, [ApplyForMembership, AdmitFounder, AdmitRegistered, AdmitMember], {
    stream: (command) => memberStream(command.person),
    context: (command, load, act) => ({
      charter: loadCharter(load),
      admitter: membershipOf(load, act),
      invitation: invitationNamed(command, load),
    }),
  }),
  handles(leaving, [RefuseApplication, ApplyAnew, LeaveCommunity], {
    stream: (command, { actor }) => memberStream('person' in command ? command.person : actor),
    context: (command, load, act, state: Membership) => ({
      officer: membershipOf(load, act),
      indispensable: command instanceof LeaveCommunity ? indispensable(state.roles, act.actor, load) : [],
    }),
  }),
  handles(
    suspending,
    [MoveSuspension, ConfirmSuspension, LiftSuspension, AppealDecision, DrawJudges, JudgeSuspension, SettleSuspension],
    {
      stream: (command, { actor }) => memberStream('person' in command ? command.person : actor),
      context: (command, load, act, state: Membership) => {
        const suspends = command instanceof MoveSuspension || command instanceof ConfirmSuspension;
        return {
          officer: membershipOf(load, act),
          indispensable: suspends ? indispensable(state.roles, command.person, load) : [],
          candidates: command instanceof DrawJudges ? judgesFor(state, command.person, load) : [],
        };
      },
    },
  ),
  handles(contacting, [EnterContact, ConfirmContact, WithdrawContact, ChooseNotices], {
    stream: (_, { actor }) => contactStream(actor),
    context: (_, load) => ({ codeOf: (id) => contactCode(load.key(CONTACT_KEY), id) }),
  }),
  handles(disclosure, [RecordDisclosure], { stream: ({ reader }, { now }) => disclosureStream(reader, now) }),
  handles(strikingOff, [MoveStriking, ConfirmStriking, StopStriking, StrikeMember, StrikeMissing], {
    stream: ({ person: of }) => memberStream(of),
    context: async (command, load, act, state: Membership) => ({
      officer: membershipOf(load, act),
      entered:
        command instanceof MoveStriking || command instanceof StrikeMissing
          ? await enteredAs(command.person, load)
          : undefined,
      indispensable: command instanceof StrikeMember ? indispensable(state.roles, command.person, load) : [],
    }),
  }),
  handles(office, [KeepOffice], {
    stream: (command) => officeStream(command.role),
    context: (command, load) => ({ holder: load(membership, memberStream(command.person)) }),
  }),
  handles(officeholding, [EndRole, LayDownRole], {
    stream: (command, { actor }) => memberStream('person' in command ? command.person : actor),
    context: (command, load, { actor }, { roles }) => ({
      indispensable: indispensable(
        roles.filter((role) => role === command.role),
        'person' in command ? command.person : actor,
        load,
      ),
    }),
  }),
  handles(
    representation,
    [RegisterParty, AppointRepresentative, RemoveRepresentative, DeclareAffiliate, StrikeOffAffiliate],
    {
      stream: (command, { newId }) => partyStream('party' in command ? command.party : newId()),
      context: (command, load, act) => ({
        charter: loadCharter(load),
        membership: membershipOf(load, act),
        invitation: invitationNamed(command, load),
        affiliate: 'affiliate' in command ? load(party, partyStream(command.affiliate)) : party.initial,
      }),
    },
  ),
];
