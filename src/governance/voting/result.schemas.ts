// What results of votes look like in answers: counts, elections, certificates.
import { OUTCOMES } from '../../community/index.ts';
import { objectOf } from '../../http/index.ts';
import type { MarkedCounts, UnreadCounts } from '../proposal/queries.ts';
import type { Election } from './election.ts';
import { EXTENSIONS, type Certified, type ElectionCounts, type PlainCounts, type UnopenedCount, type DelegatedVotes, type PaperDifference, type PaperVotes, type ProvisionalVotes } from './certificate.ts';

/** As the founding states them. */
export const rule = { $ref: '#/components/schemas/StatedDecisionRule' };
export const duration = { $ref: '#/components/schemas/StatedDuration' };
export const count = { type: 'integer', minimum: 0 };
export const position = { type: 'integer', minimum: 1 };
export const root = { type: 'string', description: 'Merkle root of the roll.' };
export const outcome = { type: 'string', enum: OUTCOMES };
export const extended = { type: 'string', enum: [...EXTENSIONS, 'Both'], description: 'Why the vote went on after a close: it turned at the last moment, or people could not vote for too long.' };

export const plainCounts = objectOf<PlainCounts>({ yes: count, no: count, abstain: count });
export const markedCounts = objectOf<MarkedCounts>({ marked: { ...count, description: 'Ballots that approve or rank options.' }, abstain: count });
export const unreadCounts = objectOf<UnreadCounts>({ cast: { ...count, description: 'Ballots that are not for everybody to read.' } });
const codes = { type: 'array', items: { type: 'string' } };
const matrix = { type: 'array', items: { type: 'array', items: count } };
type Shared = keyof Election & ('eligible' | 'options');
type Result<M extends Election['method']> = Omit<Extract<Election, { readonly method: M }>, 'method'> & { readonly method: M };
const elected = { eligible: { ...codes, description: 'Options that meet threshold and floor against the status quo.' }, options: codes } satisfies Record<Shared, object>;
const settled = { tied: { ...codes, description: 'Best of the eligible, where there is more than one.' }, elected: { type: 'string', description: 'Code of the option.' } };
export const election = {
  oneOf: [
    objectOf<Result<'approval'>, 'tied' | 'elected'>({ method: { type: 'string', const: 'approval' }, ...elected, approvals: { type: 'array', items: count } }, settled),
    objectOf<Result<'ranked'>, 'tied' | 'elected' | 'opposed'>({
      method: { type: 'string', const: 'ranked' },
      ...elected,
      pairwise: { ...matrix, description: '`[i][j]`: ballots that put option i above option j; the status quo is the last option.' },
      paths: { ...matrix, description: 'Strongest paths, by Schulze’s method: the support of the weakest link of each.' },
      order: { type: 'array', items: codes, description: 'Best first; those of one group are not told apart.' },
    }, { ...settled, opposed: { ...matrix, description: 'Opposition to that link: of equal support the less opposed is stronger. Absent of votes that were frozen before that was so.' } }),
  ],
};
export const electionCounts = objectOf<ElectionCounts>({ ballots: { ...count, description: 'Those that approve or rank options.' }, abstain: count, election });
export const unopenedCount = objectOf<UnopenedCount>({ unopened: { ...count, description: 'Sealed ballots that were not opened in time.' } });
export const delegation = {
  ...objectOf<DelegatedVotes>({
    delegates: { ...count, description: 'How many carried votes.' },
    carried: { ...count, description: 'Votes that they carried beside their own.' },
    largest: { ...count, description: 'The most that one of them carried.' },
    hash: { type: 'string', description: 'SHA-256 over a line `delegate number` for each, in the order of PersonIds.' },
  }),
  description: 'Votes that were carried by delegates: they are in the counts.',
};
export const paper = {
  ...objectOf<PaperVotes>({
    stations: count,
    marked: { ...count, description: 'Persons marked as having voted on paper.' },
    papers: { ...count, description: 'Papers that count.' },
    invalid: count,
    differences: {
      type: 'array',
      items: objectOf<PaperDifference>({ station: { type: 'string' }, marked: count, papers: count, drawn: { ...count, description: 'Papers beyond the number of marks, drawn by lot and not counted.' } }),
      description: 'Polling stations where marks and papers are not the same number.',
    },
    hash: { type: 'string', description: 'Content hash of the batches that two officers have agreed on.' },
  }),
  description: 'Votes on paper: they are in the counts.',
};
export const provisional = {
  ...objectOf<ProvisionalVotes>({
    claimed: { ...count, description: 'Persons who claimed a place on the roll.' },
    upheld: { ...count, description: 'Whose claims two stewards upheld: their ballots count.' },
    rejected: count,
  }),
  description: 'Provisional ballots: those that were upheld are in the counts, and their voters on the roll.',
};
export const spoiled = { ...count, description: 'Of a sealed vote: ballots that could not be opened, or said nothing that fits. They are in no count.' };
const certified = objectOf<Certified, 'extended' | 'override' | 'delegation' | 'canvassedAt' | 'paper' | 'provisional' | 'spoiled'>({
  roll: { ...count, description: 'Persons on the roll, with those whose claims were upheld.' },
  rollRoot: root,
  rule,
  frozenAt: { ...position, description: 'Position at which the roll was fixed.' },
  pollsClosedAt: { ...position, description: 'Position up to which ballots count.' },
  stampedLater: { type: 'array', items: position, description: 'Ballots that count although the log stamped them at or after the closing time.' },
  outcome,
}, {
  spoiled,
  delegation, paper, provisional, canvassedAt: { ...position, description: 'Position up to which papers count.' }, extended, override: { type: 'boolean', enum: [true], description: 'Of a vote on whether guardians are overridden.' },
});

/** With the counts of either kind of vote. */
export const withCounts = (rest: { readonly properties: object; readonly required: readonly string[] }) => ({
  oneOf: [plainCounts, electionCounts, unopenedCount].map(({ type, properties, required }) => ({
    type, properties: { ...properties, ...rest.properties }, required: [...required, ...rest.required],
  })),
});
export const certificate = withCounts(certified);
