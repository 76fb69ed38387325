// What happens while a person comes to be known by another identity: events of the person's stream, and one of the identity's.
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
        /** Of the code in a letter. */ readonly letterHash?: string;
      }
    >
  /** On the identity's own stream. */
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
  /** From here on the person is who proves this identity, and nobody else. `entered`: of who was on a register and had none, since when. */
  | Event<'IdentityReplaced', { readonly person: PersonId; readonly identity: string; readonly entered?: Entered }>;

/** Where and when (ms) somebody became a member by a register. */
export interface Entered {
  readonly position: number;
  readonly time: number;
}

const inConfidence = ({ person }: { readonly person: PersonId }) => [
  { role: 'steward' },
  { role: 'guardian' },
  { person },
];

export const relinkingEvents = describeEvents<RelinkingEvent>({
  RelinkingMoved: { wire: 'community.relinking-moved.v1', visibility: inConfidence },
  PersonClaimed: { wire: 'community.person-claimed.v1', visibility: inConfidence },
  RelinkingConfirmed: { wire: 'community.relinking-confirmed.v1', visibility: inConfidence },
  RelinkingStopped: { wire: 'community.relinking-stopped.v1', visibility: inConfidence },
  IdentityReplaced: { wire: 'community.identity-replaced.v1', visibility: ({ person }) => ['community', { person }] },
});
