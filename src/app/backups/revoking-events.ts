// The events that shut somebody out or take something from public view, each with the commands that repeat it.
import type { DocumentaryEvent } from '#chronicle/documentaries';
import type { LiveEvent } from '#chronicle/live';
import type { MediumEvent } from '#chronicle/media';
import type { StoryEvent } from '#chronicle/stories';
import {
  memberStream,
  membershipEvents,
  type AccessKeyRevoked,
  type CharterEvent,
  type ContactEvent,
  type EvidenceEvent,
  type InvitationEvent,
  type MembershipEvent,
  type PartyEvent,
  type PersonErased,
  type PersonEvent,
  type PhoneEvent,
  type SignInEvent,
} from '#community';
import type { StoredEvent } from '#event-log';
import type { ProposalEvent } from '#governance';
import { instantOf, SYSTEM_ACTOR } from '#kernel';
import type { CalendarAddressEvent } from '#personal/my-page';
import { catalogue } from '#registry.ts';
import type { Log, Repeat, Repeater, Repeaters, Revocation } from './revocations-file.ts';
import { WITHDRAWING } from './withdrawing-events.ts';

type Known =
  | AccessKeyRevoked
  | CalendarAddressEvent
  | CharterEvent
  | ContactEvent
  | DocumentaryEvent
  | EvidenceEvent
  | InvitationEvent
  | LiveEvent
  | MediumEvent
  | MembershipEvent
  | PartyEvent
  | PersonErased
  | PersonEvent
  | PhoneEvent
  | ProposalEvent
  | SignInEvent
  | StoryEvent;

type DataOf<T> = Extract<Known, { type: T }>['data'];

/** Somebody was let back in on a new device, so nothing that they had before may work again. */
export const SHUT_OUT = 'ShutOut';
/** Somebody has a new email address, so the old mailbox must get no sign-in link. */
export const DROP_OLD_ADDRESS = 'DropOldAddress';

const send = (command: string, fields: object, actor: string = SYSTEM_ACTOR): Repeat => ({
  command,
  actor,
  fields: { ...fields },
});

function findReasons({ person, by }: DataOf<'MemberSuspended'>, { position }: StoredEvent, log: Log) {
  return log
    .readStream(memberStream(person))
    .filter((one) => one.type === membershipEvents.SuspensionMoved.wire && !one.void && one.position < position)
    .map(({ data }) => data as DataOf<'SuspensionMoved'>)
    .findLast((motion) => motion.by === by[0])?.reasons;
}

const REPEATERS: Repeaters<Known> = {
  SignedOut: ({ person, signIn }) => send('SignOut', { signIn }, person),
  TokensEnded: ({ person }) => send('EndTokens', {}, person),
  PhoneShared: ({ phone, signIn, signedInAs, pinHash, isOwner, person }) =>
    send('SharePhone', { phone, signIn, signedInAs, pinHash, isOwner }, person),
  PinChanged: ({ phone, signIn, pinHash, person }) => send('ChangePin', { phone, signIn, pinHash }, person),
  ContactWithdrawn: ({ person }) => send('WithdrawContact', {}, person),
  ContactConfirmed: ({ person, contact }) => send(DROP_OLD_ADDRESS, { contact }, person),
  CalendarAddressRevoked: ({ person, address }) => send('RevokeCalendarAddress', { address }, person),
  AccessKeyRevoked: ({ accessKey }) => send('RevokeAccessKey', { accessKey }),

  InvitationRevoked: ({ invitation }) => send('RevokeInvitation', { invitation }),
  // Nobody admits a representative, so a used invitation would let in whoever has it.
  InvitationAccepted: ({ invitation, purpose }) =>
    purpose === 'representative' ? send('RevokeInvitation', { invitation }) : [],
  FounderInvitationReplaced: ({ replaces }, { metadata }) =>
    send('ReplaceFounderInvitation', { invitation: replaces, lost: true }, metadata.actor),

  // A new code for getting back in cancels the one before it.
  RelinkingMoved: ({ person, by }) => send('RepeatRelinkingStop', { person, by }),
  RelinkingStopped: (data) => send('RepeatRelinkingStop', data),
  IdentityReplaced: ({ person, identity, fixesBallots }) => [
    send(SHUT_OUT, {}, person),
    send('RepeatClaim', { person, identity }),
    send('RepeatIdentityReplacement', { person, identity, fixesBallots }),
  ],

  MemberLeft: ({ person, because }) => send('RepeatDeparture', { person, because }),
  MemberExpelled: ({ person, proposal }) => send('RepeatDeparture', { person, proposal }),
  MemberSuspended(data, event, log) {
    const { person, by, ground, until } = data;
    return send('RepeatSuspension', { person, by, ground, until, reasons: findReasons(data, event, log) });
  },
  MemberReinstated: ({ person, because }) => send('RepeatReinstatement', { person, because }),
  RoleLaidDown: (data) => send('RepeatLossOfRole', data),
  RoleRecalled: ({ person, role, proposal }) => send('RepeatLossOfRole', { person, role, proposal }),
  RepresentativeRemoved: (data) => send('RepeatRemoval', data),
  PartyExpelled: ({ party, proposal }) => send('RepeatPartyExpulsion', { party, proposal }),

  PersonErased: ({ person }) => send('OrderErasure', { person }),
  AttachmentRemoved: (data, { metadata }) => send('RemoveAttachment', data, metadata.actor),
  EvidenceDeleted: (data) => send('DeleteEvidence', data),
  MediumWithdrawn: (data, { metadata }) => send('WithdrawMedium', data, metadata.actor),
  StoryWithdrawn: (data, { metadata }) => send('WithdrawStory', data, metadata.actor),
  // If the correction is lost too, the published text is one of the withdrawn versions.
  EarlierVersionsWithdrawn({ story, reason, before }, { metadata, time }, log) {
    const correction = { position: before, at: instantOf(log.readAll(before - 1, 1)[0]?.time ?? time) };
    return [
      { ...send('WithdrawStory', { story, reason }, metadata.actor), ...correction },
      send('WithdrawEarlierVersions', { story, reason }, metadata.actor),
    ];
  },
  DocumentaryWithdrawn: (data, { metadata }) => send('WithdrawDocumentary', data, metadata.actor),
  LiveLineTakenDown: (data, { metadata }) => send('TakeDownLiveLine', data, metadata.actor),
};

const BY_STORED_NAME = new Map(
  Object.entries({ ...REPEATERS, ...WITHDRAWING }).map(([type, repeater]) => [
    catalogue.describe(type).wire,
    repeater as Repeater<unknown>,
  ]),
);

export const REVOKING_EVENTS = [...BY_STORED_NAME.keys()];

/** Empty for an event that shuts nobody out. */
export function toRevocations(event: StoredEvent, log: Log): Revocation[] {
  const repeats = event.void ? [] : (BY_STORED_NAME.get(event.type)?.(event.data, event, log) ?? []);
  return [repeats].flat().map((repeat) => ({ position: event.position, at: instantOf(event.time), ...repeat }));
}
