// Events for relinking a person to a new identity. All but `PersonClaimed` go in the person's stream.
import { describeEvents, type Event, type Instant } from '#kernel';
import type { PersonId } from './person.ts';

export type RelinkingEvent =
  | Event<
      'RelinkingMoved',
      {
        readonly person: PersonId;
        readonly relinking: string;
        readonly by: PersonId;
        readonly codeHash: string;
        readonly expiresAt: Instant;
        /** Hash of the code in a printed letter. */ readonly letterHash?: string;
      }
    >
  /** A new identity claims to be the person. This event goes in the new identity's stream, not the person's. */
  | Event<'PersonClaimed', { readonly identity: string; readonly person: PersonId; readonly relinking: string }>
  | Event<
      'RelinkingConfirmed',
      {
        readonly person: PersonId;
        readonly identity: string;
        readonly by: readonly PersonId[];
        readonly effectiveAt: Instant;
      }
    >
  | Event<'RelinkingStopped', { readonly person: PersonId; readonly by: PersonId }>
  /**
   * From now on, only this identity signs in as the person. `entered` is set when an imported member gets their first
   * identity. `fixesBallots` is set if the person's ballots so far can no longer be changed.
   */
  | Event<
      'IdentityReplaced',
      {
        readonly person: PersonId;
        readonly identity: string;
        readonly entered?: ImportTime;
        readonly fixesBallots?: true;
      }
    >;

/** The log position and time, in ms, at which a person was imported from a register. */
export interface ImportTime {
  readonly position: number;
  readonly time: number;
}

const visibleToOfficersAndPerson = ({ person }: { readonly person: PersonId }) => [
  { role: 'steward' },
  { role: 'guardian' },
  { person },
];

export const relinkingEvents = describeEvents<RelinkingEvent>({
  RelinkingMoved: { wire: 'community.relinking-moved.v1', visibility: visibleToOfficersAndPerson },
  PersonClaimed: { wire: 'community.person-claimed.v1', visibility: visibleToOfficersAndPerson },
  RelinkingConfirmed: { wire: 'community.relinking-confirmed.v1', visibility: visibleToOfficersAndPerson },
  RelinkingStopped: { wire: 'community.relinking-stopped.v1', visibility: visibleToOfficersAndPerson },
  IdentityReplaced: { wire: 'community.identity-replaced.v1', visibility: ({ person }) => ['community', { person }] },
});
