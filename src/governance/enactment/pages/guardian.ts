// Decides who is offered the guardians' powers, and builds links to prefilled forms.
import type { Visit } from '#web/visit.ts';

export const actsAsGuardian = ({ viewer, isPast }: Visit): boolean => !isPast && viewer.roles.includes('guardian');

export const mayPropose = ({ viewer, isPast }: Visit): boolean => !isPast && viewer.member;

/** The URL of the proposal form, with the kind and subject preselected. */
export const newProposalPath = (chosen: Readonly<Record<string, string>>): string =>
  `/proposals/new?${new URLSearchParams(chosen).toString()}`;
