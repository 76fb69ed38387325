// Requirements: what has to be enacted before a proposal can be. Never in a circle, so that whatever waits has an end to wait for.
import { after, defineRejections, type Instant, type Rejection } from '#kernel';
import type { Load } from '#runtime';
import { disputes, staying } from '../disputes/dispute.ts';
import { disputesStream } from '../disputes/dispute.events.ts';
import type { ProposedText } from './measure.ts';
import { proposal, proposalStream, type Proposal } from './proposal.ts';
import type { ProposalState } from './machine.ts';

export const requirementRejections = defineRejections({
  CannotBeRequired: [
    422,
    'this proposal depends on one that does not exist or can no longer be enacted',
    'Remove that requirement, or choose another proposal.',
  ],
  RequiredInACircle: [422, 'these proposals would wait for each other forever', 'Remove one of the requirements.'],
});

/** By ProposalId: what a text requires, and what that requires in turn. `isDisputed`: of what would not be enacted otherwise. */
export type Required = Readonly<Record<string, Proposal & { readonly isDisputed?: boolean }>>;

/** A proposal as it stands, for others that wait for it. */
function standing(id: string, load: Load): Required[string] {
  const one = load(proposal, proposalStream(id));
  if (one.status === 'absent' || !GIVEN_UP.includes(one.status) || !one.frozen?.aftermath?.disputes) return one;
  return { ...one, isDisputed: staying(load(disputes, disputesStream(id)), one.round).length > 0 };
}

/** What a text requires itself: whether it can be done hangs on nothing else. */
export const requiredBy = ({ requires = [] }: Pick<ProposedText, 'requires'>, load: Load): Required =>
  Object.fromEntries(requires.map((id) => [id, standing(id, load)]));

/** More than that nobody follows; a circle behind so many is not found, and what waits in it expires. */
const MOST_FOLLOWED = 200;

/**
 * Everything that a text requires, directly or through others, the nearest first; what is done is in no circle any more. Each is guarded, so that two who
 * require each other at once cannot both do so.
 */
export function requiredInTurn({ requires = [] }: Pick<ProposedText, 'requires'>, load: Load): Required {
  const found = new Map<string, Required[string]>();
  const ahead = [...requires];
  for (const id of ahead) {
    if (found.size === MOST_FOLLOWED) break;
    if (found.has(id)) continue;
    const one = standing(id, load);
    found.set(id, one);
    if (one.status !== 'absent' && !DONE.includes(one.status)) ahead.push(...(one.text.requires ?? []));
  }
  return Object.fromEntries(found);
}

/** States of what will not be enacted. What was superseded is so already. */
const GIVEN_UP: readonly Proposal['status'][] = [
  'absent',
  'withdrawn',
  'lapsed',
  'expired',
  'failed',
  'veto-upheld',
  'annulled',
  'enactment-failed',
] satisfies readonly ('absent' | ProposalState)[];
const DONE: readonly Proposal['status'][] = ['enacted', 'superseded'];

/** A vote that can still be disputed, or ruled on, may yet come to something else. */
function hasFailed(one: Required[string] | undefined, now: Instant): boolean {
  if (!one || one.status === 'absent') return true;
  const { status, contestableUntil, frozen, isDisputed } = one;
  const isOpen =
    status !== 'annulled' &&
    contestableUntil !== undefined &&
    (isDisputed || now < after(contestableUntil, frozen?.aftermath?.disputes?.ruling ?? {}));
  return GIVEN_UP.includes(status) && !isOpen;
}

/** Why a text cannot require what it does; undefined when it can. `own`: the proposal that it is the text of, if there is one yet. */
export function faultInRequirements(
  { requires = [] }: Pick<ProposedText, 'requires'>,
  required: Required,
  now: Instant,
  own?: string,
): Rejection | undefined {
  const failed = requires.filter((id) => id !== own && hasFailed(required[id], now));
  if (failed.length > 0) return requirementRejections.CannotBeRequired({ proposals: failed });
  return own !== undefined && own in required ? requirementRejections.RequiredInACircle() : undefined;
}

/** Whether all that a text requires is done, or something of it will not be. */
export function requirementsOf(
  { requires = [] }: Pick<ProposedText, 'requires'>,
  required: Required,
  now: Instant,
): 'met' | 'pending' | 'failed' {
  if (requires.some((id) => hasFailed(required[id], now))) return 'failed';
  return requires.every((id) => DONE.includes(required[id]?.status ?? 'absent')) ? 'met' : 'pending';
}
