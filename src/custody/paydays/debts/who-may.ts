// Who may confirm or withdraw a settlement. The decider and the pages both ask here.
import { eligibleConfirmers, type Office } from '#community';
import type { Debt } from '../payday.events.ts';

/** The people who hold an office and are not suspended. */
export type HoldersOf = (office: Office) => readonly string[];

export interface Involved {
  /** Who entered it. */
  readonly by: string;
  readonly member: string;
  readonly against?: Debt | null;
}

/** The entry that bears a debt is the same person, so it is the debtor too. */
const isDebtor = (person: string, { member, against }: Involved): boolean =>
  person === member || person === against?.member;

export const listOfficers = (holdersOf: HoldersOf): string[] => [...holdersOf('keeper'), ...holdersOf('steward')];

/** Who is asked to confirm. That is the person who entered it only if there is nobody else, and never the debtor. */
export const listAskedToConfirm = (settlement: Involved, holdersOf: HoldersOf): readonly string[] =>
  eligibleConfirmers(settlement.by, (office) => holdersOf(office).filter((one) => !isDebtor(one, settlement)));

export const hasSecondPerson = (settlement: Involved, holdersOf: HoldersOf): boolean =>
  listAskedToConfirm(settlement, holdersOf).some((one) => one !== settlement.by);

/** A steward may step in for the keepers who are asked, because nobody is paid while it waits. */
export function mayConfirm(person: string, settlement: Involved, holdersOf: HoldersOf): boolean {
  if (!listOfficers(holdersOf).includes(person) || isDebtor(person, settlement)) return false;
  return person !== settlement.by || !hasSecondPerson(settlement, holdersOf);
}

/** The debtor may only if she entered it, or if nobody else could. */
export function mayWithdraw(person: string, settlement: Involved, holdersOf: HoldersOf): boolean {
  const officers = listOfficers(holdersOf);
  if (!officers.includes(person)) return false;
  return (
    person === settlement.by || !isDebtor(person, settlement) || officers.every((one) => isDebtor(one, settlement))
  );
}
