// A member's word that they cannot come. The minutes list it, unless they come after all.
import { communityRejections, isMember, type Membership } from '#community';
import { accept, decider, describeEvents, ignoreUnknown, refuse, type Act, type Decision, type Event } from '#kernel';
import { sessionRejections } from './rejections.ts';
import type { SendApology, WithdrawApology } from './session.commands.ts';
import { findActiveSession, type Sessions } from './session.events.ts';

export const apologyStream = (session: string, person: string): string => `apology-${session}-${person}`;

type Apology = { readonly session: string; readonly person: string };

export type ApologyEvent = Event<'ApologySent', Apology> | Event<'ApologyWithdrawn', Apology>;

export const apologyEvents = describeEvents<ApologyEvent>({
  ApologySent: { wire: 'governance.apology-sent.v1', visibility: 'community' },
  ApologyWithdrawn: { wire: 'governance.apology-withdrawn.v1', visibility: 'community' },
});

interface Context extends Act {
  readonly sessions: Sessions;
  readonly membership: Membership;
}

function decideApology(type: ApologyEvent['type'], session: string, isNew: boolean, context: Context) {
  const { sessions, membership, actor, onBehalfOf } = context;
  if (!isMember(membership) || onBehalfOf !== undefined) return refuse(communityRejections.MembersOnly());
  if (!findActiveSession(sessions, session)) return refuse(sessionRejections.NoSuchSession());
  return isNew ? accept<ApologyEvent>({ type, data: { session, person: actor } }) : accept<ApologyEvent>();
}

export const apologyDecider = decider<ApologyEvent, boolean>()({
  name: 'apology',
  initial: false,
  evolve: (isSent, { type }) =>
    type === 'ApologySent' || type === 'ApologyWithdrawn' ? type === 'ApologySent' : ignoreUnknown(isSent, type),
  decide: {
    SendApology: ({ session }: SendApology, isSent, context: Context): Decision<ApologyEvent> =>
      decideApology('ApologySent', session, !isSent, context),
    WithdrawApology: ({ session }: WithdrawApology, isSent, context: Context): Decision<ApologyEvent> =>
      decideApology('ApologyWithdrawn', session, isSent, context),
  },
});
