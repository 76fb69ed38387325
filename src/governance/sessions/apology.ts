// A member's word that they cannot come. The minutes list it, unless they come after all.
import { communityRejections, isMember, type Membership } from '#community';
import {
  accept,
  decider,
  describeEvents,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Instant,
} from '#kernel';
import { sessionRejections } from './rejections.ts';
import type { SendApology, WithdrawApology } from './session.commands.ts';
import { findActiveSession, type Session, type Sessions } from './session.events.ts';

export const apologyStream = (session: string, person: string): string => `apology-${session}-${person}`;

type Apology = { readonly session: string; readonly person: string };

export type ApologyEvent =
  | Event<
      'ApologySent',
      Apology & {
        /** The session's start at the time. */
        readonly beginsAt: Instant;
      }
    >
  | Event<'ApologyWithdrawn', Apology>;

export const apologyEvents = describeEvents<ApologyEvent>({
  ApologySent: { wire: 'governance.apology-sent.v1', visibility: 'community' },
  ApologyWithdrawn: { wire: 'governance.apology-withdrawn.v1', visibility: 'community' },
});

interface Context extends Act {
  readonly sessions: Sessions;
  readonly membership: Membership;
}

function withActiveSession(id: string, context: Context, decide: (session: Session) => Decision<ApologyEvent>) {
  if (!isMember(context.membership) || context.onBehalfOf !== undefined)
    return refuse(communityRejections.MembersOnly());
  const session = findActiveSession(context.sessions, id);
  return session ? decide(session) : refuse(sessionRejections.NoSuchSession());
}

/** Its state is the start that the member cannot make, if there is one. */
export const apologyDecider = decider<ApologyEvent, Instant | null>()({
  name: 'apology',
  initial: null,
  evolve(missed, { type, data }) {
    if (type === 'ApologySent') return data.beginsAt;
    return type === 'ApologyWithdrawn' ? null : ignoreUnknown(missed, type);
  },
  decide: {
    SendApology: ({ session }: SendApology, missed, context: Context): Decision<ApologyEvent> =>
      withActiveSession(session, context, ({ beginsAt }) =>
        missed === beginsAt
          ? accept()
          : accept({ type: 'ApologySent', data: { session, person: context.actor, beginsAt } }),
      ),
    WithdrawApology: ({ session }: WithdrawApology, missed, context: Context): Decision<ApologyEvent> =>
      withActiveSession(session, context, () =>
        missed === null ? accept() : accept({ type: 'ApologyWithdrawn', data: { session, person: context.actor } }),
      ),
  },
});
