// Recounts a vote's ballots and roll from the log and compares them with the certificate. It can also try another rule
// or method.
import type { DecisionRule, Outcome } from '#community';
import { contentHash, defined, defineRejections } from '#kernel';
import type { Inquiry } from '#runtime';
import { readBallotBox, decryptBallotBox, restoreSpoiledBallots, tallyBallotBox } from './counting.ts';
import type { Election } from '../voting/election.ts';
import type { ElectionMethod } from '../proposal-state/measure.ts';
import { lastCertifiedVote, proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { privacyRejections } from '../proposal-state/privacy.ts';
import { recheckSpoiledBallots } from '../privacy/unsealing.ts';
import { readRoll } from '../voting/roll.ts';
import { overrideDecisionRule } from '../voting/rule-asked.ts';
import type {
  Certificate,
  Counted,
  DelegatedVotes,
  PaperVotes,
  ProvisionalVotes,
  ShowOfHands,
} from '../proposal-state/certificate.ts';
import { voteResultOf, toCertificateCounts, type Tally } from '../voting/result.ts';

export const recountRejections = defineRejections({
  NotCertified: [409, 'the vote has not been certified yet', 'Try again once the result is in.'],
  NotAnElection: [
    422,
    'a yes-or-no vote cannot be counted by approval or ranking',
    'Recount it without choosing a method.',
  ],
});

export interface RecountQuery {
  readonly proposal: string;
  /** Overrides for parts of the decision rule. */
  readonly under: Partial<DecisionRule>;
  /** A counting method to use instead of the one that the ballots were cast for. */
  readonly method?: ElectionMethod;
  /** The service's ballot key. Only a secret vote needs it. */
  readonly key?: Uint8Array;
}

/** The public part of a recount. */
export type RecountedVote = Counted & {
  readonly roll: number;
  readonly delegation?: DelegatedVotes;
  readonly paper?: PaperVotes;
  readonly entered?: number;
  readonly hands?: ShowOfHands;
  readonly spoiled?: number;
  readonly provisional?: ProvisionalVotes;
  readonly outcome: Outcome;
};

export type Recounted = RecountedVote & {
  /**
   * The SHA-256 of one line, `voter choice position`, per counted ballot as stored, in log order. Anyone with the same
   * ballots gets the same hash.
   */
  readonly ballotsHash: string;
};

/** The result under another rule or method. */
export interface AlternativeResult {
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
  /** The result recounted from the log, under the certificate's rule. */
  readonly recounted: Recounted;
  /** Whether the counts, roll and outcome match the certificate. */
  readonly agrees: boolean;
  /**
   * The voters, if any, whose ballots were recorded as spoiled although the released keys open them. The recount
   * includes those ballots.
   */
  readonly leftOut?: readonly string[];
  readonly otherwise?: AlternativeResult;
}

/** The fields on which a certificate and a recount are compared. */
function comparableFieldsOf(result: Recounted | Certificate): object {
  const { roll, outcome, delegation = null, paper = null, hands = null, provisional = null, spoiled = null } = result;
  const entered = result.entered ?? 0;
  if ('unopened' in result) return { unopened: result.unopened, roll, outcome };
  const shared = { abstain: result.abstain, roll, outcome, delegation, paper, entered, provisional, spoiled };
  return 'election' in result
    ? { ...shared, ballots: result.ballots, election: result.election }
    : { ...shared, yes: result.yes, no: result.no, hands };
}

export const recountInquiry: Inquiry<RecountQuery, Promise<Recount>> = {
  name: 'recount',
  async answer(log, { proposal, under, method, ...keys }) {
    const state = log.fold(proposalFold, proposalStream(proposal));
    if (state.status === 'absent') throw proposalRejections.NoSuchProposal();
    const vote = lastCertifiedVote(state);
    if (!vote) throw recountRejections.NotCertified({ phase: state.status });
    const { certificate, frozen, round, election } = vote;
    if (method !== undefined && !election) throw recountRejections.NotAnElection({ method });
    // Counting by another method would reveal totals that are not in the certificate. In a small secret vote, those
    // could show how people voted.
    if (method !== undefined && frozen.privacy === 'secret')
      throw privacyRejections.CountsNotTold({ privacy: frozen.privacy });
    const rule = overrideDecisionRule(certificate.rule, under);
    const box = readBallotBox(
      proposal,
      { ...vote, canvassedAt: certificate.canvassedAt },
      certificate.pollsClosedAt,
      log,
    );
    const ballotsHash = box.ballots.hash();
    const isUnopened = 'unopened' in certificate;
    const restored = isUnopened
      ? new Map<string, string>()
      : await recheckSpoiledBallots(decryptBallotBox(box, vote, { proposal, ...keys }, log), vote, proposal, log);
    if (restored.size > 0) restoreSpoiledBallots(box, restored);
    const tally: Tally = isUnopened ? { unopened: box.ballots.size, stampedLater: [] } : tallyBallotBox(election, box);
    const judged = {
      election,
      rule: certificate.rule,
      roll: readRoll(frozen, log).length + (box.provisional?.upheld ?? 0),
      rollRoot: certificate.rollRoot,
      equalLinks: frozen.equalLinks,
    };
    const { delegation, paper, entered, hands, spoiled, provisional } = tally;
    const details = defined({ delegation, paper, entered, hands, spoiled, provisional });
    const recounted = { ...toCertificateCounts(judged, tally), roll: judged.roll, ballotsHash, ...details };
    const isAnother = !isUnopened && (Object.keys(under).length > 0 || method !== undefined);
    return {
      proposal,
      round,
      certificate,
      certificateHash: contentHash(certificate),
      recounted,
      agrees:
        restored.size === 0 &&
        contentHash(comparableFieldsOf(certificate)) === contentHash(comparableFieldsOf(recounted)),
      ...(restored.size > 0 ? { leftOut: [...restored.keys()] } : {}),
      ...(isAnother
        ? { otherwise: { rule, ...voteResultOf({ ...judged, rule }, tallyBallotBox(election, box, method)) } }
        : {}),
    };
  },
};
