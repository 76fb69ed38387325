// A person's delegations: who votes for them if they cast no ballot, on everything, a topic, one meeting or one
// proposal. Delegations are resolved when the vote closes.
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Recorded,
} from '#kernel';
import {
  communityRejections,
  isInForce,
  isMember,
  type Charter,
  type DelegationRule,
  type Membership,
} from '#community';
import type { GiveDelegation, RevokeDelegation } from './delegation.commands.ts';
import type { FrozenDelegation } from '../proposal-state/certificate.ts';
import type { Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';

export const delegationStream = (person: string): string => `delegation-${person}`;

/** What a delegation covers. The most specific one applies: proposal, then session, then topic, then all. */
export type DelegationScope = 'all' | `topic.${string}` | `session.${string}` | `proposal.${string}`;

const TOPIC_SCOPE = /^topic\.([a-z0-9][a-z0-9-]{0,63})$/;
const SESSION_SCOPE = /^session\.(.{36})$/;
const PROPOSAL_SCOPE = /^proposal\.(.{36})$/;

export const topicOfScope = (scope: string): string | undefined => TOPIC_SCOPE.exec(scope)?.[1];
export const sessionOfScope = (scope: string): string | undefined => SESSION_SCOPE.exec(scope)?.[1];
export const proposalOfScope = (scope: string): string | undefined => PROPOSAL_SCOPE.exec(scope)?.[1];

/** The scope of a proxy: a delegation for the votes in one meeting's room. */
export const proxyScope = (session: string): DelegationScope => `session.${session}`;

/** The scopes that cover a proposal, most specific first. */
export const scopesCoveringProposal = (proposal: string, { session, topic }: FrozenDelegation): DelegationScope[] => [
  `proposal.${proposal}`,
  ...(session === undefined ? [] : [proxyScope(session)]),
  ...(topic === undefined ? [] : [`topic.${topic}` as const]),
  'all',
];

/** `named` says whether others may see who gave the delegation. */
export type DelegationEvent =
  | Event<
      'DelegationGiven',
      { readonly person: string; readonly to: string; readonly scope: DelegationScope; readonly named: boolean }
    >
  /**
   * `because` is set if the service revoked the delegation because either person's membership ended. `keeps` means that
   * the delegation still applies to votes that were already frozen, since only the giver may take their own vote away.
   */
  | Event<
      'DelegationRevoked',
      {
        readonly person: string;
        readonly to: string;
        readonly scope: DelegationScope;
        readonly named: boolean;
        readonly because?: 'membership-ended';
        readonly keeps?: true;
      }
    >;

const delegationAudience = ({ person, named }: DelegationEvent['data']) =>
  named ? (['community', { person }] as const) : [{ person }];

export const delegationEvents = describeEvents<DelegationEvent>({
  DelegationGiven: { wire: 'governance.delegation-given.v1', visibility: delegationAudience },
  DelegationRevoked: { wire: 'governance.delegation-revoked.v1', visibility: delegationAudience },
});

export const delegationRejections = defineRejections({
  DelegationOff: [
    409,
    'the charter does not allow votes to be delegated',
    'Cast your own ballot, or propose changing the charter.',
  ],
  NoSuchTopic: [422, 'the charter does not list this topic', 'Choose one that it lists, or leave the topic out.'],
  OwnDelegate: [422, 'you cannot delegate your vote to yourself', 'Choose another member, or cast your own ballot.'],
  DelegateNoMember: [422, 'you can only delegate to a member in good standing', 'Choose someone else.'],
  SameDelegation: [409, 'you have already delegated your vote to this person', 'You do not need to do anything else.'],
  NoDelegation: [409, 'there is no such delegation to revoke', 'Reload to see where things stand.'],
});

interface Given {
  readonly to: string;
  readonly named: boolean;
}

/** One person's delegations, keyed by scope. */
export type Delegations = Readonly<Record<string, Given>>;

interface Context {
  readonly charter: Charter;
  readonly membership: Membership;
  readonly delegate: Membership;
  /** The proposal in the delegation's scope, if the scope names one. */
  readonly proposal: Proposal;
}

const delegationRuleOf = (charter: Charter): DelegationRule | undefined =>
  isInForce(charter) && charter.rules.delegation?.allowed ? charter.rules.delegation : undefined;

export const delegationDecider = decider<DelegationEvent, Delegations>()({
  name: 'delegation',
  initial: {},
  decide: {
    GiveDelegation(
      { scope, to, named }: GiveDelegation,
      state,
      { charter, membership, delegate, proposal, actor, onBehalfOf }: Context & Act,
    ): Decision<DelegationEvent> {
      const rule = delegationRuleOf(charter);
      // A vote keeps the rules it was frozen with, even if the charter has changed since.
      const isFixed =
        proposalOfScope(scope) !== undefined &&
        proposal.status !== 'absent' &&
        proposal.frozen?.delegation !== undefined;
      if (!rule && !isFixed) return refuse(delegationRejections.DelegationOff());
      if (onBehalfOf !== undefined || !isMember(membership)) return refuse(communityRejections.MembersOnly());
      if (to === actor) return refuse(delegationRejections.OwnDelegate());
      if (!isMember(delegate)) return refuse(delegationRejections.DelegateNoMember({ delegate: to }));
      const topic = topicOfScope(scope);
      if (topic !== undefined && !rule?.topics.includes(topic))
        return refuse(delegationRejections.NoSuchTopic({ topic, topics: rule?.topics }));
      if (proposalOfScope(scope) !== undefined && proposal.status === 'absent')
        return refuse(proposalRejections.NoSuchProposal());
      const before = state[scope];
      if (before?.to === to && before.named === named) return refuse(delegationRejections.SameDelegation({ scope }));
      return accept({ type: 'DelegationGiven', data: { person: actor, to, scope, named } });
    },

    RevokeDelegation({ scope }: RevokeDelegation, state, { actor }: Context & Act): Decision<DelegationEvent> {
      const before = state[scope];
      if (!before) return refuse(delegationRejections.NoDelegation({ scope }));
      return accept({ type: 'DelegationRevoked', data: { person: actor, ...before, scope } });
    },
  },
  evolve(state: Delegations, { type, data: { scope, to, named } }: Recorded<DelegationEvent>): Delegations {
    if (type === 'DelegationGiven') return { ...state, [scope]: { to, named } };
    const { [scope]: _, ...left } = state;
    return type === 'DelegationRevoked' ? left : ignoreUnknown(state, type);
  },
});
