// A recount: ballots and roll counted once more from the log alone, held against the certificate, and judged by another rule or method if one is asked for.
import type { DecisionRule, Outcome } from '#community';
import { contentHash, defineRejections } from '#kernel';
import type { Inquiry } from '#runtime';
import { boxOf, openBox, putRight, tallyOf } from './counting.ts';
import type { Election } from './election.ts';
import type { ElectionMethod } from '../proposals/measure.ts';
import { certifiedVote, proposal as proposalFold, proposalStream } from '../proposals/proposal.ts';
import { proposalRejections } from '../proposals/rejections.ts';
import { privacyRejections } from '../privacy/privacy.ts';
import { openedAfterAll } from '../privacy/unsealing.ts';
import { rollAt } from './roll.ts';
import { ruleUnder } from './rule-asked.ts';
import type { Certificate, Counted, DelegatedVotes, PaperVotes, ProvisionalVotes, ShowOfHands } from './certificate.ts';
import { resultOf, certifiedCounts, type Tally } from './result.ts';

export const recountRejections = defineRejections({
  NotCertified: [409, 'the vote has not been certified yet', 'Try again once the result is in.'],
  NotAnElection: [
    422,
    'a yes-or-no vote cannot be counted by approval or ranking',
    'Recount it without choosing a method.',
  ],
});

export interface RecountAsked {
  readonly proposal: string;
  /** Parts of a rule that take the place of those that decided. */
  readonly under: Partial<DecisionRule>;
  /** Method that takes the place of the one that ballots were cast for. */
  readonly method?: ElectionMethod;
  /** The service's key of secret ballots, which no other vote needs. */
  readonly key?: Uint8Array;
}

/** What everybody may know of a recount. */
export type RecountedVote = Counted & {
  readonly roll: number;
  readonly delegation?: DelegatedVotes;
  readonly paper?: PaperVotes;
  readonly hands?: ShowOfHands;
  readonly spoiled?: number;
  readonly provisional?: ProvisionalVotes;
  readonly outcome: Outcome;
};

export type Recounted = RecountedVote & {
  /** SHA-256 over a line `voter choice position` for each ballot that counts, as they are on record, in the order of positions: who holds the same ballots gets the same hash. */
  readonly ballotsHash: string;
};

/** What it would have been by another rule or method. */
export interface Otherwise {
  readonly rule: DecisionRule;
  readonly outcome: Outcome;
  readonly election?: Election;
}

export interface Recount {
  readonly proposal: string;
  readonly round: number;
  readonly certificate: Certificate;
  /** Content hash of the certificate. */
  readonly certificateHash: string;
  /** What the log says, by the certificate's rule. */
  readonly recounted: Recounted;
  /** Whether counts, roll and outcome are those of the certificate. */
  readonly agrees: boolean;
  /** PersonIds of voters whose ballots were left out as spoiled although the keys on record open them; they are in the recount. Absent where there are none. */
  readonly leftOut?: readonly string[];
  readonly otherwise?: Otherwise;
}

/** Which counts, of how many, with what outcome: what a certificate and a recount have in common. */
function found(result: Recounted | Certificate): object {
  const { roll, outcome, delegation = null, paper = null, hands = null, provisional = null, spoiled = null } = result;
  if ('unopened' in result) return { unopened: result.unopened, roll, outcome };
  if ('election' in result)
    return {
      ballots: result.ballots,
      abstain: result.abstain,
      election: result.election,
      roll,
      outcome,
      delegation,
      paper,
      provisional,
      spoiled,
    };
  return {
    yes: result.yes,
    no: result.no,
    abstain: result.abstain,
    roll,
    outcome,
    delegation,
    paper,
    hands,
    provisional,
    spoiled,
  };
}

export const recount: Inquiry<RecountAsked, Promise<Recount>> = {
  name: 'recount',
  async answer(log, { proposal, under, method, ...keys }) {
    const state = log.fold(proposalFold, proposalStream(proposal));
    if (state.status === 'absent') throw proposalRejections.NoSuchProposal();
    const vote = certifiedVote(state);
    if (!vote) throw recountRejections.NotCertified({ phase: state.status });
    const { certificate, frozen, round, election } = vote;
    if (method !== undefined && !election) throw recountRejections.NotAnElection({ method });
    // Another method puts marks together that no certificate does: of few ballots that tells too much.
    if (method !== undefined && frozen.privacy === 'secret')
      throw privacyRejections.CountsNotTold({ privacy: frozen.privacy });
    const rule = ruleUnder(certificate.rule, under);
    const box = boxOf(proposal, { ...vote, canvassedAt: certificate.canvassedAt }, certificate.pollsClosedAt, log);
    const ballotsHash = box.ballots.hash();
    const isUnopened = 'unopened' in certificate;
    const after = isUnopened
      ? new Map<string, string>()
      : await openedAfterAll(openBox(box, vote, { proposal, ...keys }, log), vote, proposal, log);
    if (after.size > 0) putRight(box, after);
    const tally: Tally = isUnopened ? { unopened: box.ballots.size, stampedLater: [] } : tallyOf(election, box);
    const judged = {
      election,
      rule: certificate.rule,
      roll: rollAt(frozen, log).length + (box.provisional?.upheld ?? 0),
      rollRoot: certificate.rollRoot,
      equalLinks: frozen.equalLinks,
    };
    const recounted = {
      ...certifiedCounts(judged, tally),
      roll: judged.roll,
      ballotsHash,
      ...(tally.delegation ? { delegation: tally.delegation } : {}),
      ...(tally.paper ? { paper: tally.paper } : {}),
      ...(tally.hands ? { hands: tally.hands } : {}),
      ...(tally.spoiled === undefined ? {} : { spoiled: tally.spoiled }),
      ...(tally.provisional ? { provisional: tally.provisional } : {}),
    };
    const isAnother = !isUnopened && (Object.keys(under).length > 0 || method !== undefined);
    return {
      proposal,
      round,
      certificate,
      certificateHash: contentHash(certificate),
      recounted,
      agrees: after.size === 0 && contentHash(found(certificate)) === contentHash(found(recounted)),
      ...(after.size > 0 ? { leftOut: [...after.keys()] } : {}),
      ...(isAnother ? { otherwise: { rule, ...resultOf({ ...judged, rule }, tallyOf(election, box, method)) } } : {}),
    };
  },
};
