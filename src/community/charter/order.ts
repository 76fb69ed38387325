// An order is a vote's decision about a person or a party. It is recorded on the charter's stream first, and then
// carried out on the stream of that person or party.
import type { Instant } from '#kernel';
import type { Office } from './offices.ts';
import type { PartyId, PartyKind } from '../directory/party.ts';
import type { PersonId } from '../directory/person.ts';

export type OrderOnRole =
  /** `from` is when the term of office begins at the earliest, and `until` is when it expires. */
  | {
      readonly kind: 'grant-role';
      readonly person: PersonId;
      readonly role: Office;
      readonly from?: Instant;
      readonly until?: Instant;
    }
  | { readonly kind: 'recall-role'; readonly person: PersonId; readonly role: Office };

type OrderOnMembership = { readonly kind: 'expel-member'; readonly person: PersonId };

export type OrderOnPerson = OrderOnRole | OrderOnMembership;

export type OrderOnParty =
  | { readonly kind: 'register-party'; readonly party: PartyId; readonly partyKind: PartyKind; readonly name: string }
  | { readonly kind: 'ally-party'; readonly party: PartyId }
  | { readonly kind: 'expel-party'; readonly party: PartyId };

export type Order = OrderOnPerson | OrderOnParty;
