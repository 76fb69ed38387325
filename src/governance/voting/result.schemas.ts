// Response schemas for the results of votes: counts, elections and certificates.
import { Equals } from 'class-validator';
import { OUTCOMES } from '#community';
import { StatedDecisionRule } from '#community/charter/rule-values.commands.ts';
import { count, logPosition, objectOf } from '#http';
import { Doc } from '#validation';
import type { MarkedCounts, UnreadCounts } from '../protocol-status/protocol-status.queries.ts';
import type { Election } from './election.ts';
import {
  EXTENSIONS,
  type Certified,
  type ElectionCounts,
  type PlainCounts,
  type UnopenedCount,
  type DelegatedVotes,
  type PaperDifference,
  type PaperVotes,
  type ProvisionalVotes,
  type ShowOfHands,
} from '../proposal-state/certificate.ts';

class RuleOfAllMembers extends StatedDecisionRule {
  @Doc('For a meeting’s vote on a text that was not announced. It must pass even if all who did not say yes said no.')
  @Equals(true)
  readonly ofAllMembers!: true;
}

/** `rule` and `duration` refer to the schemas that the command for founding a community also uses. */
export const rule = { oneOf: [{ $ref: '#/components/schemas/StatedDecisionRule' }, RuleOfAllMembers] };
export const duration = { $ref: '#/components/schemas/StatedDuration' };
export const root = { type: 'string', description: 'Merkle root of the roll.' };
export const outcome = { type: 'string', enum: OUTCOMES };
export const extended = {
  type: 'string',
  enum: [...EXTENSIONS, 'Both'],
  description: 'Why the vote was extended: a late swing, an outage, or both.',
};

export const plainCounts = objectOf<PlainCounts>({
  yes: count('The number of yes votes.'),
  no: count('The number of no votes.'),
  abstain: count('The number of abstentions.'),
});
export const markedCounts = objectOf<MarkedCounts>({
  marked: count('The number of ballots that approve or rank options.'),
  abstain: count('The number of abstentions.'),
});
export const unreadCounts = objectOf<UnreadCounts>({
  cast: count('The number of ballots cast. Their contents are hidden.'),
});
const codes = { type: 'array', items: { type: 'string' } };
const matrix = { type: 'array', items: { type: 'array', items: count() } };
type Shared = keyof Election & ('eligible' | 'options');
type Result<M extends Election['method']> = Omit<Extract<Election, { readonly method: M }>, 'method'> & {
  readonly method: M;
};
const elected = {
  eligible: {
    ...codes,
    description: 'The options that reach the threshold and the floor when compared with the status quo.',
  },
  options: { ...codes, description: 'The option codes, in the order used by the counts.' },
} satisfies Record<Shared, object>;
const settled = {
  tied: { ...codes, description: 'The eligible options tied for the last seat, if there is a tie.' },
  elected: { type: 'string', description: 'The code of the winning option, or of the first of several, if any.' },
  seats: count('The number of seats. Only if there are several.'),
  winners: { ...codes, description: 'The options that fill the seats, best first. Only if there are several seats.' },
};
export const election = {
  oneOf: [
    objectOf<Result<'approval'>, keyof typeof settled>(
      {
        method: { type: 'string', const: 'approval', description: 'Voters approved any number of options.' },
        ...elected,
        approvals: { type: 'array', items: count(), description: 'The number of approvals for each option.' },
      },
      settled,
    ),
    objectOf<Result<'ranked'>, keyof typeof settled | 'opposed'>(
      {
        method: { type: 'string', const: 'ranked', description: 'Voters ranked the options.' },
        ...elected,
        pairwise: {
          ...matrix,
          description: '`[i][j]`: ballots that put option i above option j; the status quo is the last option.',
        },
        paths: {
          ...matrix,
          description:
            'The strength of the strongest path between each pair of options, by the Schulze method: the support for its ' +
            'weakest link.',
        },
        order: {
          type: 'array',
          items: codes,
          description: 'The options from best to worst, with tied options grouped together.',
        },
      },
      {
        ...settled,
        opposed: {
          ...matrix,
          description:
            'The opposition to each weakest link. With equal support, the less opposed link is stronger. ' +
            'Absent for votes frozen without this rule.',
        },
      },
    ),
  ],
};
export const electionCounts = objectOf<ElectionCounts>({
  ballots: count('The number of ballots that approve or rank options.'),
  abstain: count('The number of abstentions.'),
  election: { ...election, description: 'How the options fared.' },
});
const unopenedCount = objectOf<UnopenedCount>({ unopened: count('Sealed ballots that were not opened in time.') });
const delegation = {
  ...objectOf<DelegatedVotes>({
    delegates: count('How many delegates carried votes.'),
    carried: count('How many votes they carried besides their own.'),
    largest: count('The most that one of them carried.'),
    hash: { type: 'string', description: 'SHA-256 of one line, `delegate number`, for each delegate, sorted by id.' },
  }),
  description: 'Delegated votes, which are included in the counts.',
};
const paper = {
  ...objectOf<PaperVotes>({
    stations: count('The number of polling stations.'),
    marked: count('How many people were marked as having voted on paper.'),
    papers: count('The number of paper ballots that count.'),
    invalid: count('The number of invalid papers.'),
    differences: {
      type: 'array',
      items: objectOf<PaperDifference>({
        station: { type: 'string' },
        marked: count('How many people were marked as having voted on paper.'),
        papers: count('The number of papers at the station.'),
        drawn: count(
          'How many papers were removed at random, unread, because there were more papers than marked voters.',
        ),
      }),
      description: 'Polling stations where the numbers of papers and marked voters differ.',
    },
    hash: { type: 'string', description: 'Content hash of the batches that two officers have agreed on.' },
  }),
  description: 'Paper votes, which are included in the counts.',
};
const hands = {
  ...objectOf<ShowOfHands>({
    session: { type: 'string', format: 'uuid', description: 'The session at which hands were counted.' },
    present: count('How many people on the roll both tellers confirmed as present.'),
    tellers: { type: 'array', items: { type: 'string', format: 'uuid' }, description: 'Ids of the two tellers.' },
  }),
  description: 'Present if the vote was a show of hands.',
};
const provisional = {
  ...objectOf<ProvisionalVotes>({
    claimed: count('How many people claimed a place on the roll.'),
    upheld: count('How many claims two stewards upheld.'),
    rejected: count('How many claims were rejected.'),
  }),
  description: 'Provisional ballots. Upheld ones are included in the counts and the roll.',
};
const entered = count(
  'How many ballots stewards entered for members without a sign-in, if any. They are included in the counts.',
);
const spoiled = count('How many sealed ballots could not be opened or held no valid choice. They are not counted.');
/** What a count says besides its totals, where it applies. */
export const countDetails = { spoiled, delegation, paper, entered, hands, provisional };
const certified = objectOf<
  Certified,
  'extended' | 'closedEarly' | 'override' | 'council' | 'atTable' | 'canvassedAt' | keyof typeof countDetails
>(
  {
    roll: count('The number of people on the roll, including upheld claims.'),
    rollRoot: root,
    rule: { ...rule, description: 'The decision rule applied.' },
    frozenAt: logPosition('The log position at which the roll was fixed.'),
    pollsClosedAt: logPosition('The log position up to which ballots count.'),
    stampedLater: {
      type: 'array',
      items: logPosition(),
      description: 'Log positions of ballots that count even though their timestamp is at or after the closing time.',
    },
    outcome: { ...outcome, description: 'The outcome under that rule.' },
  },
  {
    ...countDetails,
    canvassedAt: logPosition('The log position up to which paper ballots count.'),
    extended,
    closedEarly: {
      type: 'boolean',
      enum: [true],
      description: 'Present if a steward closed the vote early, because everybody had voted.',
    },
    council: { type: 'boolean', enum: [true], description: 'Present if the council voted, and not the members.' },
    atTable: { type: 'boolean', enum: [true], description: 'Present if the council took the vote at a table.' },
    override: { type: 'boolean', enum: [true], description: 'Present if this was a vote to override a veto.' },
  },
);

/** Extends a schema with the counts of each kind of vote. */
export const withCounts = (rest: { readonly properties: object; readonly required: readonly string[] }) => ({
  oneOf: [plainCounts, electionCounts, unopenedCount].map(({ type, properties, required }) => ({
    type,
    properties: { ...properties, ...rest.properties },
    required: [...required, ...rest.required],
  })),
});
export const certificate = withCounts(certified);
