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

/** Whoever bears a debt may be the debtor's other entry, so she confirms only if nobody else can. */
const isBearer = (person: string, { against }: Involved): boolean => person === against?.member;

export const listOfficers = (holdersOf: HoldersOf): string[] => [...holdersOf('keeper'), ...holdersOf('steward')];

/** Who is asked to confirm. That is the person who entered it only if there is nobody else, and never the debtor. */
export function listAskedToConfirm(settlement: Involved, holdersOf: HoldersOf): readonly string[] {
  const { by, member, against } = settlement;
  const listWithout = (...barred: (string | undefined)[]) =>
    eligibleConfirmers(by, (office) => holdersOf(office).filter((one) => !barred.includes(one)));
  const impartial = listWithout(member, against?.member);
  return impartial.some((one) => one !== by) ? impartial : listWithout(member);
}

export const hasSecondPerson = (settlement: Involved, holdersOf: HoldersOf): boolean =>
  listAskedToConfirm(settlement, holdersOf).some((one) => one !== settlement.by);

/** A steward may step in for the keepers who are asked, because nobody is paid while it waits. */
export function mayConfirm(person: string, settlement: Involved, holdersOf: HoldersOf): boolean {
  if (!listOfficers(holdersOf).includes(person) || person === settlement.member) return false;
  const isImpartial = person !== settlement.by && !isBearer(person, settlement);
  return isImpartial || listAskedToConfirm(settlement, holdersOf).includes(person);
}

/** The debtor may only if she entered it, or if nobody else could. */
export function mayWithdraw(person: string, { by, member }: Involved, holdersOf: HoldersOf): boolean {
  const officers = listOfficers(holdersOf);
  return officers.includes(person) && (person === by || person !== member || officers.every((one) => one === member));
}
