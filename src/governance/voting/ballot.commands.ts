// Commands on one's own ballot.
import { IsUUID, Matches, MaxLength } from 'class-validator';
import { Doc } from '#validation';

/** Room for every option of the longest measure, each with the longest code. */
export const LONGEST_CHOICE = 101 * 65;
/** The same, sealed for as many trustees as there can be. */
const LONGEST_BALLOT = 12_000;

export class CastBallot {
  @IsUUID()
  readonly proposal!: string;

  @Doc(
    '`yes`, `no` or `abstain`. In an approval vote, list the options you approve (`shed,garden`) or send `none`. ' +
      'In a ranked vote, put the best first (`garden>shed=field`), with `status-quo` before any options you find worse than no change. ' +
      'Unlisted options come last. In a sealed vote, send the encrypted ballot (`sealed.…`).',
  )
  @MaxLength(LONGEST_BALLOT)
  @Matches(/^(?:[a-z0-9-]+(?:[,>=][a-z0-9-]+)*|sealed\.[A-Za-z0-9_-]+)$/, {
    message:
      'choice must be yes, no or abstain, options as in shed,garden, a ranking as in garden>shed=field, or a sealed ballot',
  })
  readonly choice!: string;
}

export class WithdrawBallot {
  @IsUUID()
  readonly proposal!: string;
}
