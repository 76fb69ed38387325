// Builds an agenda. An item keeps its id through every revision, so that its note and agreements stay with it.
import type { CharterInForce } from '#community';
import { contentHash, derivedId, type Act, type Rejection } from '#kernel';
import { checkEmergencyText } from '../enactment/emergency-limits.ts';
import type { Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { sessionRejections } from './rejections.ts';
import type { StatedItem } from './session.commands.ts';
import type { AgendaItem, Session } from './session.events.ts';

const ITEMS_WITHOUT_ID = '5d0c1f0e-7a54-5b1e-9c43-2f6f3b8a61d7';

/** A proposal's item has the proposal's id. Versions before 1.1 gave none, and told subjects apart by their content. */
export const itemIdOf = (item: AgendaItem): string =>
  'proposal' in item ? item.proposal : (item.id ?? derivedId(ITEMS_WITHOUT_ID, contentHash(item)));

export const withId = <T extends AgendaItem>(item: T): T & { readonly id: string } => ({ ...item, id: itemIdOf(item) });

export const findItem = (agenda: readonly AgendaItem[], words: string) =>
  agenda.filter((item) => 'words' in item).find((item) => item.words === words);

/** An emergency agenda needs admitted proposals within the emergency limits. */
function checkForEmergency(proposal: Exclude<Proposal, { status: 'absent' }>, charter: CharterInForce) {
  return proposal.status === 'deliberation'
    ? checkEmergencyText(proposal.text, charter)
    : proposalRejections.WrongPhase({ proposal: proposal.proposal, phase: proposal.status, needed: 'deliberation' });
}

/** An item without an id is the earlier one with the same words, or else new. Rewording is never guessed. */
function matchItems(stated: readonly StatedItem[], before: readonly AgendaItem[], newId: Act['newId']) {
  const free = new Map(before.filter((item) => 'words' in item).map((item) => [itemIdOf(item), item]));
  const take = (id: string) => {
    const item = free.get(id);
    free.delete(id);
    return item && withId(item);
  };
  const named = stated.map(({ id }) => (id === undefined ? undefined : take(id)));
  if (stated.some(({ id }, index) => id !== undefined && !named[index])) return undefined;
  return stated.map(({ words }, index) => {
    const found = named[index] ? undefined : findItem([...free.values()], words);
    const same = named[index] ?? (found && take(itemIdOf(found)));
    // A member answers only for their own words.
    return same?.words === words ? same : { words, id: same?.id ?? newId(`item ${index}`) };
  });
}

/** Builds the agenda from the proposals' current revisions, or returns a rejection. */
export function buildAgenda(
  { kind, agenda = [], takenOff = [] }: Pick<Session, 'kind'> & Partial<Pick<Session, 'agenda' | 'takenOff'>>,
  stated: readonly StatedItem[],
  { proposals, newId }: { readonly proposals: readonly Proposal[] } & Pick<Act, 'newId'>,
  charter: CharterInForce,
): readonly AgendaItem[] | Rejection {
  const listed: AgendaItem[] = [];
  for (const one of proposals) {
    if (one.status === 'absent') return proposalRejections.NoSuchProposal();
    const fault = kind === 'emergency' && checkForEmergency(one, charter);
    if (fault) return fault;
    listed.push({ proposal: one.proposal, textRevision: one.textRevision, id: one.proposal });
  }
  if (kind === 'emergency' && listed.length === 0) return sessionRejections.NothingToDecide();
  const items = matchItems(stated, [...agenda, ...takenOff], newId);
  return items ? [...listed, ...items] : sessionRejections.NoSuchItem();
}

/** Puts the items that `order` names first, or returns a rejection if it names one that is not on the agenda. */
export function orderAgenda(
  agenda: readonly AgendaItem[],
  order: readonly string[] = [],
): readonly AgendaItem[] | Rejection {
  const named = order.flatMap((id) => agenda.find((item) => itemIdOf(item) === id) ?? []);
  if (named.length < order.length) return sessionRejections.NoSuchItem();
  return [...named, ...agenda.filter((item) => !named.includes(item))];
}
