// Finds the title and link of a protocol or barrier that caused a rejection, even if it has since ended.
import type { GovernanceTables } from '#governance';
import type { Instant } from '#kernel';
import type { Words } from '../visit.ts';

export interface RuleLink {
  readonly title: string;
  /** The page of the version that applied. */
  readonly to: string;
  /** Whether the vote on that version has been annulled since. */
  readonly isAnnulled: boolean;
}

type Milestones = Pick<GovernanceTables, 'milestone' | 'protocol' | 'proposal' | 'ratification'>;

/** Whether a decision fell with its vote. One that was ratified rests on the ratifying vote instead. */
export const isAnnulled = (tables: Milestones | undefined, proposal: string): boolean =>
  tables?.proposal.get(proposal)?.state === 'annulled' && !tables.ratification.get(proposal);

/** Reads a rule's history once. The function gives the version at a position. Before the first, it gives the latest. */
export function createRuleLinker(tables: Milestones, ruleId: string): (position: number) => RuleLink | undefined {
  // A vote is no rule, and its title may be private.
  const versions = [...tables.milestone.scan({ about: ruleId })].filter(
    ({ what }) => what === 'protocol-enacted' || what === 'barrier-raised',
  );
  return (position) => {
    const version = versions.findLast(({ since }) => since <= position) ?? versions.at(-1);
    if (!version) return undefined;
    const { title, since } = version;
    if (versions.at(-1)?.what === 'barrier-raised')
      return { title, to: `/barriers/${ruleId}`, isAnnulled: isAnnulled(tables, ruleId) };
    // An earlier version opens at the last moment before the next, with all that happened under it.
    const next = versions.find((one) => one.since > since);
    const to = `/protocols/${ruleId}${next ? `?asOf=${next.since - 1}` : ''}`;
    return { title, to, isAnnulled: isAnnulled(tables, tables.protocol.getAt(ruleId, since)?.proposal ?? '') };
  };
}

/** The position at which the version of a protocol that was in force at an instant began. With `isNext`, the next one. */
export function findVersionAt(
  { milestone }: Milestones,
  code: string,
  at: Instant,
  isNext = false,
): number | undefined {
  const versions = [...milestone.scan({ about: code })];
  return (isNext ? versions.find((one) => one.at > at) : versions.findLast((one) => one.at <= at))?.since;
}

/** For lists, which have no room for a sentence. */
export const markIfAnnulled = ({ disputes }: Words, rule: RuleLink | undefined, title: string): string =>
  rule?.isAnnulled ? disputes.annulledMark({ title }) : title;

/** @param ruleId a protocol's code or a barrier's id */
export const findRuleLink = (tables: Milestones, ruleId: string, position = Infinity): RuleLink | undefined =>
  createRuleLinker(tables, ruleId)(position);
