// On a proposal's page: closing early, and deciding by a show of hands.
import type { ComponentChildren } from 'preact';
import { awaitsHands, type PossibleWithProposal, type ProposalRow } from '#governance';
import type { Visit } from '#web/visit.ts';
import { earlyCloseOn } from './early-close.page.tsx';
import { handsAwaited, handsOffered } from '../../show-of-hands/pages/hands.page.tsx';
import { handsCouldDecide } from '../../show-of-hands/pages/hands.ts';

export function decidingOn(visit: Visit, row: ProposalRow, possible: PossibleWithProposal): Promise<ComponentChildren> {
  const { viewer, isPast } = visit;
  if (awaitsHands(row)) return handsAwaited(visit, row);
  const mayCall = possible.freeze && viewer.roles.includes('steward') && !isPast;
  return mayCall && handsCouldDecide(visit, row) ? handsOffered(visit, row) : earlyCloseOn(visit, row);
}
