// A session's agenda as one reader finds it.
import { admissionsOf } from '#community';
import {
  awaitsBallot,
  awaitsHands,
  isOpen,
  mandatesView,
  noteKey,
  proposalFor,
  wasDecidedAt,
  type AgendaItem,
  type GovernanceTables,
  type ProposalRow,
  type SessionRow,
  type SessionTables,
} from '#governance';
import { lineOf } from '../../proposals/pages/board.page.tsx';
import type { Visit } from '#web/visit.ts';
import { handsCouldDecide, handsSeen, isInTime, type HandsSeen } from '../../show-of-hands/pages/hands.ts';

export interface ItemSeen {
  /** From 1. */
  readonly number: number;
  /** Of what is only talked about. */
  readonly words?: string;
  /** Absent also where the reader may not see it yet. */
  readonly proposal?: ProposalRow;
  /** How the proposal stands. */
  readonly line?: string;
  /** What came of it. */
  readonly note: string | undefined;
  /** The reader's ballot is missing. */
  readonly isAwaited?: boolean;
  /** An emergency session decides the text that its call named, and no other. */
  readonly hasChanged?: boolean;
  /** The emergency session has not voted on it yet. */
  readonly isUnput?: boolean;
  /** The emergency session voted on it, and it did not pass. */
  readonly wasRejected?: boolean;
  /** It passed at the emergency session, and no ordinary vote has ratified it yet. */
  readonly isUnratified?: boolean;
  /** Present while it waits for this session's show of hands. */
  readonly hands?: HandsSeen;
  /** Whether there is still time to call a show of hands, if one could decide it. */
  readonly handsCallable?: boolean;
}

async function standingAt(
  visit: Visit,
  row: SessionRow,
  proposal: ProposalRow,
  called: number,
  governance: GovernanceTables,
): Promise<Partial<ItemSeen>> {
  if (awaitsHands(proposal)) return proposal.meeting === row.key ? { hands: await handsSeen(visit, proposal) } : {};
  if (row.kind === 'emergency' && proposal.state === 'enacted')
    return { isUnratified: (await visit.read(mandatesView)).decision.get(proposal.key)?.ratified === false };
  if (proposal.state !== 'deliberation') return {};
  if (row.kind === 'emergency') {
    const wasRejected = wasDecidedAt(governance, row, proposal.key);
    return { wasRejected, isUnput: !wasRejected, hasChanged: !wasRejected && proposal.textRevision !== called };
  }
  const isAhead = row.state === 'convened' || row.state === 'open';
  return isAhead && handsCouldDecide(visit, proposal) ? { handsCallable: isInTime(visit, row) } : {};
}

export function itemsOf(
  visit: Visit,
  row: SessionRow,
  sessions: SessionTables,
  governance: GovernanceTables,
): Promise<ItemSeen[]> {
  const { viewer, people } = visit;
  const { person } = viewer;
  const items = (row.agenda as readonly AgendaItem[]).map(async (item, index): Promise<ItemSeen> => {
    const common = { number: index + 1, note: sessions.note.get(noteKey(row.key, item))?.note };
    if ('words' in item) return { ...common, words: item.words };
    const proposal = proposalFor(governance, viewer, item.proposal);
    if (!proposal) return common;
    return {
      ...common,
      proposal,
      line: lineOf(visit, proposal, governance),
      isAwaited:
        person !== undefined &&
        isOpen(proposal) &&
        awaitsBallot(governance, proposal, person, admissionsOf(people, person)),
      ...(await standingAt(visit, row, proposal, item.textRevision, governance)),
    };
  });
  return Promise.all(items);
}
