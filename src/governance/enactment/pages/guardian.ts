// Decides who is offered the guardians' powers, and builds links to prefilled forms.
import type { Visit } from '#web/visit.ts';

export const actsAsGuardian = ({ viewer, isPast }: Visit): boolean => !isPast && viewer.roles.includes('guardian');

export const mayPropose = ({ viewer, isPast }: Visit): boolean => !isPast && viewer.member;

/** The URL of the proposal form, with the kind and subject preselected. */
export const newProposalPath = (chosen: Readonly<Record<string, string>>): string =>
  `/proposals/new?${new URLSearchParams(chosen).toString()}`;

/** The initial values of a barrier form. */
export interface BarrierDraft {
  readonly materials?: readonly string[];
  readonly parties?: readonly string[];
  readonly title?: string;
}

export function draftAsQuery({ materials = [], parties = [], title = '' }: BarrierDraft): Record<string, string> {
  const fields = { materials: materials.join(), parties: parties.join(), title };
  return Object.fromEntries(Object.entries(fields).filter(([, text]) => text !== ''));
}

export const orderBarrierPath = (draft: BarrierDraft): string =>
  `/barriers/new?${new URLSearchParams(draftAsQuery(draft)).toString()}`;

/** Parses a comma-separated query value, as in `materials=glass,copper`. */
export const parseQueryList = (text = ''): string[] => [...new Set(text.split(',').filter(Boolean))];
