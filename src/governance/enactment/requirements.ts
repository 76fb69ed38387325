// A proposal can require others to be enacted first. Cycles are refused, so that proposals do not wait for each other
// for ever.
import { after, defineRejections, type Instant, type Rejection } from '#kernel';
import type { Load } from '#runtime';
import { disputes, blockingDisputes } from '../disputes/dispute.ts';
import { disputesStream } from '../disputes/dispute.events.ts';
import { type ProposedText, runoffOf } from '../proposal-state/measure.ts';
import { proposalFold, proposalStream, type Proposal } from '../proposal-state/proposal.ts';
import type { ProposalState } from '../proposal-state/machine.ts';

const requirementRejections = defineRejections({
  CannotBeRequired: [
    422,
    'this proposal depends on one that does not exist or can no longer be enacted',
    'Remove that requirement, or choose another proposal.',
  ],
  RequiredInACircle: [422, 'these proposals would wait for each other forever', 'Remove one of the requirements.'],
});

/**
 * The proposals that must be enacted before a given one, keyed by ProposalId. `isDisputed` marks a failed proposal
 * whose vote is under dispute.
 */
export type RequiredProposals = Readonly<Record<string, Proposal & { readonly isDisputed?: boolean }>>;

/** Loads a required proposal, or the copy that corrects it. If it has failed, loads whether its vote is disputed. */
function loadRequiredProposal(id: string, load: Load): RequiredProposals[string] {
  const one = load(proposalFold, proposalStream(id));
  if (one.status !== 'absent' && one.correctedBy) return loadRequiredProposal(one.correctedBy, load);
  if (one.status === 'absent' || !FAILED_STATES.includes(one.status) || !one.frozen?.aftermath?.disputes) return one;
  return { ...one, isDisputed: blockingDisputes(load(disputes, disputesStream(id)), one.round).length > 0 };
}

/**
 * Loads the proposals that a text requires directly. Indirect requirements are not needed to decide whether it can be
 * enacted.
 */
export const loadDirectRequirements = (
  { requires = [] }: Pick<ProposedText, 'requires'>,
  load: Load,
): RequiredProposals => Object.fromEntries(requires.map((id) => [id, loadRequiredProposal(id, load)]));

/** The most requirements to follow. A cycle beyond this limit goes undetected, and its proposals eventually expire. */
const MAX_REQUIREMENTS_FOLLOWED = 200;

/**
 * Loads the proposals that a text requires, directly or indirectly, nearest first. Does not follow the requirements of
 * proposals that are already enacted. The append fails if any loaded stream has changed, so two concurrent commands
 * cannot create a cycle.
 */
export function loadAllRequirements({ requires = [] }: Pick<ProposedText, 'requires'>, load: Load): RequiredProposals {
  const found = new Map<string, RequiredProposals[string]>();
  const ahead = [...requires];
  for (const id of ahead) {
    if (found.size === MAX_REQUIREMENTS_FOLLOWED) break;
    if (found.has(id)) continue;
    const one = loadRequiredProposal(id, load);
    found.set(id, one);
    if (one.status !== 'absent' && !MET_STATES.includes(one.status)) ahead.push(...(one.text.requires ?? []));
  }
  return Object.fromEntries(found);
}

/**
 * The states in which a required proposal will never be enacted. `superseded` is not among them, because it counts as
 * enacted.
 */
const FAILED_STATES: readonly Proposal['status'][] = [
  'absent',
  'withdrawn',
  'lapsed',
  'expired',
  'failed',
  'veto-upheld',
  'annulled',
  'enactment-failed',
] satisfies readonly ('absent' | ProposalState)[];
const MET_STATES: readonly Proposal['status'][] = ['enacted', 'superseded'];

/** Whether a required proposal has failed for good. Returns false while a dispute could still change its result. */
function hasFailed(one: RequiredProposals[string] | undefined, now: Instant): boolean {
  if (!one || one.status === 'absent') return true;
  const { status, contestableUntil, frozen, isDisputed } = one;
  const isOpen =
    status !== 'annulled' &&
    contestableUntil !== undefined &&
    (isDisputed || now < after(contestableUntil, frozen?.aftermath?.disputes?.ruling ?? {}));
  return FAILED_STATES.includes(status) && !isOpen;
}

/**
 * Refuses requirements that have failed or form a cycle. `ownId` is the id of the text's own proposal, if it exists
 * yet.
 */
export function checkRequirements(
  { requires = [] }: Pick<ProposedText, 'requires'>,
  required: RequiredProposals,
  now: Instant,
  ownId?: string,
): Rejection | undefined {
  const failed = requires.filter((id) => id !== ownId && hasFailed(required[id], now));
  if (failed.length > 0) return requirementRejections.CannotBeRequired({ proposals: failed });
  const isCircle = Object.values(required).some((one) => one.status !== 'absent' && one.proposal === ownId);
  return isCircle ? requirementRejections.RequiredInACircle() : undefined;
}

/** Whether a text's requirements are all met, still pending, or can no longer be met. */
export function requirementStatusOf(
  { requires = [], measure }: Pick<ProposedText, 'requires' | 'measure'>,
  required: RequiredProposals,
  now: Instant,
): 'met' | 'pending' | 'failed' {
  // A second round waits only for the first, whose result stands even if one of its winners has left.
  if (required[runoffOf(measure)?.of ?? '']?.status === 'enactment-failed') return 'met';
  if (requires.some((id) => hasFailed(required[id], now))) return 'failed';
  return requires.every((id) => MET_STATES.includes(required[id]?.status ?? 'absent')) ? 'met' : 'pending';
}
