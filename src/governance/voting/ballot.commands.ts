// Commands with which members cast and withdraw their ballots.
import { IsUUID, Matches, MaxLength } from 'class-validator';
import { Doc, LocksPhone, NeedsPin } from '#validation';
import { OnProposal } from '../proposal-state/on-proposal.commands.ts';

/** Long enough to rank 100 options and the status quo, each with a code of maximum length. */
export const MAX_CHOICE_LENGTH = 101 * 65;
/** Long enough for the longest choice when it is sealed for the maximum number of trustees. */
const MAX_BALLOT_LENGTH = 12_000;

@LocksPhone()
export class CastBallot {
  @IsUUID()
  readonly proposal!: string;

  @Doc(
    '`yes`, `no` or `abstain`. In an approval vote, list the options you approve (`shed,garden`) or send `none`. ' +
      'In a ranked vote, put the best first (`garden>shed=field`), with `status-quo` before any options you find worse than no change. ' +
      'Unlisted options come last. In a sealed vote, send the encrypted ballot (`sealed.…`).',
  )
  @MaxLength(MAX_BALLOT_LENGTH)
  @Matches(/^(?:[a-z0-9-]+(?:[,>=][a-z0-9-]+)*|sealed\.[A-Za-z0-9_-]+)$/, {
    message:
      'choice must be yes, no or abstain, options as in shed,garden, a ranking as in garden>shed=field, or a sealed ballot',
  })
  readonly choice!: string;
}

@NeedsPin('ballot')
export class WithdrawBallot {
  @IsUUID()
  readonly proposal!: string;
}

/** Sent by a steward once everyone has voted. */
export class CloseEarly extends OnProposal {}
