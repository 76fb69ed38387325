// Commands for trustees, who open sealed ballots together.
import { IsUUID, Matches } from 'class-validator';
import { OnProposal } from '../proposal-state/on-proposal.commands.ts';
import { Doc } from '#validation';

const KEY = /^[A-Za-z0-9_-]{43}$/;

export class BringTrusteeKey {
  @IsUUID()
  readonly proposal!: string;

  @Doc('An X25519 public key generated for this vote only: 32 bytes as base64url.')
  @Matches(KEY, { message: 'key must be 32 bytes as base64url' })
  readonly key!: string;
}

/** The private key is stored in the log for recounts, but is never shown to anyone. */
export class ReleaseTrusteeKey {
  @IsUUID()
  readonly proposal!: string;

  @Doc('The matching private key: 32 bytes as base64url.')
  @Matches(KEY, { message: 'privateKey must be 32 bytes as base64url' })
  readonly privateKey!: string;
}

/** Sent by a process once enough keys have been released. */
export class UnsealBallots extends OnProposal {}
