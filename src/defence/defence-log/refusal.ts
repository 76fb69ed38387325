// Why something was refused: a refusal on record, explained by the texts that were in force at its own place of the log.
import { isAbout, lasting, wordsOf, type Clause } from '#community';
import { deniedOffer, refusedRequest, type DefenceTables } from './index.ts';
import type { DecidingBarrier, DecidingClause, Passes } from '#custody';
import type { GovernanceTables } from '#governance';
import type { Viewer, Instant } from '#kernel';

/** A refusal on record, as the defence log shows it to somebody. */
export interface RefusalOnRecord {
  readonly attempt: string;
  readonly position: number;
  readonly at: Instant;
  /** PartyId of who was kept from getting the lot. */
  readonly party: string;
  readonly lot: string | null;
  readonly material: string;
  /** null for a request, which does not say. */
  readonly passes: Passes | null;
  readonly charterRevision: number;
  readonly clauses: readonly DecidingClause[];
  /** Barriers that stood in the way; each went by the id of the proposal that raised it, or of the order. */
  readonly barriers: readonly DecidingBarrier[];
}

/** A clause that decided, with its origin and with what would have made it allow the same. */
export interface ExplainedClause extends DecidingClause {
  /** ProposalId of the vote by which the text was in force. */
  readonly proposal: string;
  /** Any one of these is enough for this clause. */
  readonly needed: readonly string[];
}

export type Explained = Omit<RefusalOnRecord, 'clauses'> & { readonly clauses: readonly ExplainedClause[] };

/** undefined where there is none, or it is not for the viewer to see. */
export function refusalOnRecord(tables: DefenceTables, viewer: Viewer, attempt: string): RefusalOnRecord | undefined {
  const asked = refusedRequest(tables, viewer, attempt);
  const row = asked ?? deniedOffer(tables, viewer, attempt);
  if (!row) return undefined;
  const { since: position, at, lot, material, passes, charterRevision, clauses, barriers } = row;
  const party = 'party' in row ? row.party : row.intendedReceiver;
  return {
    attempt,
    position,
    at,
    party,
    lot,
    material,
    charterRevision,
    passes: passes as Passes | null,
    clauses: clauses as readonly DecidingClause[],
    barriers: barriers as readonly DecidingBarrier[],
  };
}

/** What would have made one clause allow it, in words; what a vote can always do is not among it. */
export function neededFor(clause: Clause, { party, passes }: Pick<RefusalOnRecord, 'party' | 'passes'>): string[] {
  switch (clause.kind) {
    case 'untouchable':
      return [
        'The party is among the clause’s exceptions.',
        ...(passes === 'ownership-and-custody'
          ? []
          : ['The party is among the clause’s carriers, and gets custody alone.']),
        ...(clause.mandates ?? [])
          .filter((mandate) => mandate.party === party)
          .map(({ protocol }) => `The protocol ${protocol} is in force: it is the party’s mandate.`),
        ...(clause.quotas ?? [])
          .filter((quota) => quota.party === party)
          .map(
            ({ quantity, window }) =>
              `It is no more than is left of the party’s quota of ${quantity.amount} ${quantity.unit} within ${lasting(window)}.`,
          ),
      ];
    case 'certified-keeper':
      return [`A ${clause.roles.join(' or a ')} takes it over.`];
    case 'two-person':
      return [`Another ${clause.second} has confirmed it before.`];
    case 'dwell':
      return ['What the party has had for too long is handed over.'];
    case 'reporting':
      return ['The party has reported.'];
    case 'allocation':
      return ['It is no more than is left of a share, by its mass.'];
    case 'barrier-response':
      return [
        ...(clause.closes
          ? [
              `Less than ${clause.closes.attempts} refused requests of the party within ${lasting(clause.closes.within)}, or ${lasting(clause.closes.lasting)} since the last of them.`,
            ]
          : []),
        ...(clause.hands ? [`A ${clause.hands.join(' or a ')} takes it over, or no barrier keeps it in.`] : []),
      ];
  }
}

/** A quota on an input does not cover the product. */
const neededForProduct = (clause: Clause, refusal: Pick<RefusalOnRecord, 'party' | 'passes'>): string[] => [
  ...neededFor(clause.kind === 'untouchable' ? { ...clause, quotas: [] } : clause, refusal),
  'The clause frees products made of its materials.',
];

/** `governance`: as of the position before the refusal. */
export function explained(
  { clauses, ...refusal }: RefusalOnRecord,
  governance: Pick<GovernanceTables, 'protocol'>,
): Explained {
  const told = clauses.flatMap((one): ExplainedClause[] => {
    const text = governance.protocol.get(one.protocol);
    const clause = (text?.clauses as readonly Clause[] | undefined)?.find(({ id }) => id === one.clause);
    if (!text || !clause) return [];
    const needed = isAbout(clause, refusal.material) ? neededFor(clause, refusal) : neededForProduct(clause, refusal);
    return [{ ...one, words: wordsOf(clause, text.title), proposal: text.proposal, needed }];
  });
  return { ...refusal, clauses: told };
}
