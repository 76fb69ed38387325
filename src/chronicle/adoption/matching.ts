// Rewrites another community's clauses with our materials and parties, and lists what had to be left out.
import { materialsNamedIn, partiesNamedIn, replaceIds, rulesOf, type Clause, type ReplaceId } from '#community';
import type { ProposedText, SingleMeasure } from '#governance';
import type { ProtocolFile } from './protocol-file.ts';
import { adoptionRejections } from './rejections.ts';

/**
 * Maps one of the other community's materials or parties to one of ours. If `ours` is omitted, the item is left out.
 */
export interface Match {
  readonly theirs: string;
  readonly ours?: string | undefined;
}

export interface Matches {
  readonly materials: readonly Match[];
  readonly parties: readonly Match[];
}

/** The parts dropped from one clause. Materials and parties are listed by their codes and ids in the file. */
export interface LeftOut {
  readonly clause: string;
  /** True if the whole clause was dropped, because it no longer applied to anything. */
  readonly whole: boolean;
  readonly materials: readonly string[];
  readonly parties: readonly string[];
  /** Codes of the other community's protocols that the clause's exemptions depended on. */
  readonly protocols: readonly string[];
}

export interface MatchResult {
  readonly draft: ProposedText<Extract<SingleMeasure, { kind: 'adopt-protocol' }>>;
  readonly leftOut: readonly LeftOut[];
}

/** Mandates are dropped because they depend on other protocols of that community, which we do not have. */
function withoutMandates(clause: Clause): Clause {
  if (clause.kind !== 'untouchable') return clause;
  const { mandates: _mandates, ...rest } = clause;
  return rest;
}

/** Lists the materials and parties in the clauses that must each be mapped to one of ours. */
export const idsToMatch = ({ clauses }: Pick<ProtocolFile, 'clauses'>) => ({
  materials: [...new Set(clauses.flatMap(materialsNamedIn))],
  parties: [...new Set(clauses.map(withoutMandates).flatMap(partiesNamedIn))],
});

const appliesToNothing = (clause: Clause): boolean =>
  clause.materials.length === 0 || rulesOf(clause).appliesToNobody(clause);

function adaptClause(theirs: Clause, material: ReplaceId, party: ReplaceId): { ours: Clause; lost: LeftOut } {
  const materials = theirs.materials === 'all' ? 'all' : replaceIds(theirs.materials, material);
  const ours = { ...rulesOf(theirs).replaceParties(withoutMandates(theirs), party), materials } satisfies Clause;
  const named = idsToMatch({ clauses: [theirs] });
  const mandates = theirs.kind === 'untouchable' ? (theirs.mandates ?? []) : [];
  const lost = {
    clause: theirs.id,
    whole: appliesToNothing(ours),
    materials: named.materials.filter((code) => material(code) === undefined),
    parties: named.parties.filter((id) => party(id) === undefined),
    protocols: [...new Set(mandates.map(({ protocol }) => protocol))],
  };
  return { ours, lost };
}

/**
 * Turns the matches into a look-up from their id to ours.
 * @throws Rejection unless every id in `named` has exactly one match, so that nothing is dropped by accident
 */
function toReplacer(named: readonly string[], matches: readonly Match[]): ReplaceId {
  const unmatched = named.filter((id) => matches.filter(({ theirs }) => theirs === id).length !== 1);
  if (unmatched.length > 0) throw adoptionRejections.MatchMissing({ unmatched });
  const ours = new Map(matches.map((match) => [match.theirs, match.ours]));
  return (id) => ours.get(id);
}

/** @throws Rejection MatchMissing, PartyMatchedTwice, NothingLeftToAdopt */
export function applyMatches(file: ProtocolFile, matches: Matches): MatchResult {
  const named = idsToMatch(file);
  const material = toReplacer(named.materials, matches.materials);
  const party = toReplacer(named.parties, matches.parties);
  // If one of our parties replaced two of theirs, it could be both barred and exempt, or get two shares.
  const parties = named.parties.flatMap((id) => party(id) ?? []);
  if (new Set(parties).size < parties.length) throw adoptionRejections.PartyMatchedTwice();

  const results = file.clauses.map((clause) => adaptClause(clause, material, party));
  const clauses = results.filter(({ lost }) => !lost.whole).map(({ ours }) => ours);
  if (clauses.length === 0 && results.length > 0) throw adoptionRejections.NothingLeftToAdopt();
  const { title, prose, source } = file;
  return {
    draft: { title, prose, measure: { kind: 'adopt-protocol', protocol: source.protocol, clauses, origin: source } },
    leftOut: results
      .map(({ lost }) => lost)
      .filter((lost) => lost.whole || [lost.materials, lost.parties, lost.protocols].flat().length > 0),
  };
}
