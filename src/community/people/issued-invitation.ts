// A new invitation with its secret code. Only the issuer ever sees this.
import type { Instant } from '#kernel';
import type { Secrets } from '#runtime';
import { deriveInvitationCode, INVITATION_KEY } from './invitation.ts';

export interface IssuedInvitation {
  readonly invitation: string;
  readonly code: string;
  readonly expiresAt: Instant;
}

export const withInvitationCode = (
  { invitation, expiresAt }: { readonly invitation: string; readonly expiresAt: Instant },
  secrets: Pick<Secrets, 'key'>,
): IssuedInvitation => ({ invitation, code: deriveInvitationCode(secrets.key(INVITATION_KEY), invitation), expiresAt });
