// Loaders for the state that command handlers pass to the community's deciders.
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { charter, CHARTER_STREAM } from '../charter/charter.ts';
import { membership, memberStream } from '../directory/membership.ts';
import {
  hashSecretCode,
  invitation,
  INVITATION_KEY,
  deriveInvitationCode,
  invitationStream,
  type Invitation,
} from './invitation.ts';

export const loadCharter = (load: Load) => load(charter, CHARTER_STREAM);

export const loadActorMembership = (load: Load, { actor }: Act) => load(membership, memberStream(actor));

export const createInvitationCodeHasher =
  (load: Load) =>
  (id: string): string =>
    hashSecretCode(deriveInvitationCode(load.key(INVITATION_KEY), id));

export const loadCommandInvitation = (command: object, load: Load): Invitation =>
  'invitation' in command && typeof command.invitation === 'string'
    ? load(invitation, invitationStream(command.invitation))
    : invitation.initial;
