import { returnToQuery } from '../people/account.ts';

/** The list of names. Whoever unlocks the phone there goes on to the page `to`. */
export const namesPath = (to: string | undefined): string => `/phone${returnToQuery(to)}`;

/** A ballot locks a shared phone, which then shows the names for the next voter. */
export const nextVoterPath = (ballotPage: string, { wasCastBefore = false } = {}): string =>
  `${namesPath(ballotPage)}&voted${wasCastBefore ? '=before' : ''}`;
