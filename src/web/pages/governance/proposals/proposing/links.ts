// Links from other pages to the proposal form, and who is offered them.
import type { Visit } from '#web/visit.ts';

export const mayPropose = ({ viewer, isPast }: Visit): boolean => !isPast && viewer.member;

/** The URL of the proposal form, with the kind and subject preselected. */
export const newProposalPath = (chosen: Readonly<Record<string, string>>): string =>
  `/proposals/new?${new URLSearchParams(chosen).toString()}`;
