// All private buyers share one party, because a party's name is not encrypted and cannot be erased.
import { derivedId } from '#kernel';

/** The id of the command that registers that party. It is fixed, so the party is registered only once. */
export const privateBuyersCommandId = (community = ''): string => derivedId(community, 'private buyers');

export const privateBuyersOf = (community?: string): string => derivedId(privateBuyersCommandId(community));
