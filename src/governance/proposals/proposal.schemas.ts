// The filter and the response schema of the proposal routes.
import { IntersectionType } from '@nestjs/mapped-types';
import { IsIn, IsUUID, Matches } from 'class-validator';
import { OFFICES, PRIVACIES, VETO_GROUNDS, VOTE_CLASSES, type VoteClass, BODIES, type Body } from '#community';
import { count, objectOf, Paging, PeriodQuery, rowOf } from '#http';
import { namesSchema } from '#community/directory/names.service.ts';
import {
  certificate,
  duration,
  extended,
  markedCounts,
  outcome,
  plainCounts,
  root,
  rule,
  unreadCounts,
} from '../voting/result.schemas.ts';
import type { RollCorrections } from '../proposal-state/on-roll.ts';
import { sealing } from '../privacy/privacy.controller.ts';
import { CODE } from '../proposal-state/clause.commands.ts';
import type { DecidedVote } from '../protocol-status/decided.queries.ts';
import { ChooseOne } from './proposal.commands.ts';
import { SINGLE_MEASURES } from './measure.commands.ts';
import { MEASURE_KINDS, type Measure } from '../proposal-state/measure.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import type { VetoShown } from '../protocol-status/protocol-status.tables.ts';
import { StatedFraction } from '#community/charter/rule-values.commands.ts';
import { Doc, DocsFrom, IsText, Optional } from '#validation';
import type { EarlyClose, FrozenDelegation, FrozenEmergency, EnactmentDelays } from '../proposal-state/certificate.ts';
import { PROPOSAL_STATES, type ProposalState } from '../proposal-state/machine.ts';
import { SecondRound } from './runoff.schemas.ts';

@DocsFrom(Paging, PeriodQuery)
export class ProposalFilter extends IntersectionType(Paging, PeriodQuery) {
  @Doc('Only proposals in this phase.')
  @Optional()
  @IsIn(PROPOSAL_STATES)
  readonly state?: ProposalState;

  @Doc(
    'Words that must all appear in the title, prose or protocol code. Parts of words count. Case, accents and word order are ignored.',
  )
  @Optional()
  @IsText(200)
  readonly search?: string;

  @Doc('Only proposals with this kind of measure.')
  @Optional()
  @IsIn(MEASURE_KINDS)
  readonly kind?: Measure['kind'];

  @Doc('Only proposals in this decision class.')
  @Optional()
  @IsIn(VOTE_CLASSES)
  readonly decisionClass?: VoteClass;

  @Doc('Only proposals that this body decides. With `from` or `to`, the default is `members`, as in the turnout.')
  @Optional()
  @IsIn(BODIES)
  readonly decidedBy?: Body;

  @Doc('Only proposals by the person with this id.')
  @Optional()
  @IsUUID()
  readonly proposer?: string;

  @Doc('Only proposals about the protocol with this code.')
  @Optional()
  @Matches(CODE)
  readonly protocol?: string;
}

const { tables: shapes } = protocolStatusView;

const ground = { type: 'string', enum: VETO_GROUNDS };
const enactmentDelaysSchema = {
  ...objectOf<EnactmentDelays, keyof EnactmentDelays>(
    {},
    {
      contest: { ...duration, description: 'How long a certified vote can be disputed. Enactment waits until then.' },
      close: { ...duration, description: 'The dispute period after a narrow result.' },
      timelock: { ...duration, description: 'The delay between the end of the dispute period and enactment.' },
      notBefore: {
        type: 'string',
        format: 'date-time',
        description: 'The first day of the term. Enactment waits for it.',
      },
      veto: {
        ...objectOf<NonNullable<EnactmentDelays['veto']>>({
          guardians: count('How many guardians it takes to veto the proposal.'),
          grounds: { type: 'array', items: ground, description: 'The permitted grounds for a veto.' },
          window: { ...duration, description: 'How long guardians have to veto. Enactment waits until then.' },
          override: { ...rule, description: 'The rule for a vote to override a veto.' },
          voting: { ...duration, description: 'How long a vote to override a veto stays open.' },
        }),
        description: 'Rules for the guardians’ veto during the timelock.',
      },
      disputes: {
        ...objectOf<NonNullable<EnactmentDelays['disputes']>>({
          arbiters: count('How many arbiters are drawn for each dispute.'),
          ruling: { ...duration, description: 'How long the arbiters have to rule. Enactment waits for them.' },
        }),
        description: 'Rules for hearing disputes about a vote.',
      },
    },
  ),
  description: 'The steps between certification and enactment, as fixed at the freeze.',
};
const veto = objectOf<VetoShown>({
  guardian: { type: 'string', format: 'uuid', description: 'The guardian’s id.' },
  ground: { ...ground, description: 'The ground for the veto.' },
  reasons: { type: 'string', description: 'The guardian’s reasons, which are as public as the proposal.' },
  at: { type: 'string', format: 'date-time', description: 'When the veto was cast.' },
});
export const PROPOSAL_NAME_FIELDS = ['proposer'] as const;
export const proposalPage = rowOf(
  shapes.proposal,
  {
    key: { format: 'uuid', description: 'The proposal’s id.' },
    state: { enum: PROPOSAL_STATES, description: 'The proposal’s phase.' },
    shown: {
      enum: ['community', 'public', 'involved'],
      description:
        'Who may read it. `involved`: it would expel or recall somebody, so only members, its subject and its roll may.',
    },
    endsEarlierTerms:
      'For an election that replaces the holders: whether it also ends the terms won in elections called before it.',
    kind: { enum: MEASURE_KINDS, description: 'The kind of measure.' },
    protocol: 'Code of the protocol that the measure is about.',
    textRevision: { minimum: 1, description: 'The number of the text’s current revision.' },
    standsSince:
      'When it was admitted or its text last changed, whichever is later. The proposer may freeze it 30 days after ' +
      'this.',
    sponsors: { minimum: 0, description: 'How many members sponsor the current text.' },
    inadmissible: {
      ...objectOf<{ readonly by: string; readonly reason: string }>({
        by: { type: 'string', description: 'The steward’s id.' },
        reason: { type: 'string', description: 'Why it cannot be put to a vote.' },
      }),
      description: 'A steward’s ruling that the proposal is inadmissible, if any.',
    },
    round: {
      minimum: 0,
      description: 'How many votes it has been put to, including one that is frozen but not yet open.',
    },
    measure: {
      oneOf: [...Object.values(SINGLE_MEASURES), ChooseOne, SecondRound],
      description: 'What happens if the proposal passes.',
    },
    touched:
      'What changed after the freeze and prevented enactment, if anything: `text`, `rules` or `protocol <code>`.',
    corrections: {
      ...objectOf<RollCorrections>({
        added: { type: 'array', items: { type: 'string' }, description: 'Ids of the people added to the roll.' },
        struck: { type: 'array', items: { type: 'string' }, description: 'Ids of the people struck off the roll.' },
      }),
      description: 'Changes to the roll from upheld objections; null for non-members.',
    },
    movedClauses: {
      type: 'array',
      items: { type: 'string' },
      description: 'If it needs a rebase, the clauses in force that have changed since the freeze.',
    },
    supersededBy: 'Id of the proposal that made this one obsolete, if any.',
    corrects: 'For a copy made to correct a text, the id of the proposal whose vote was taken back.',
    correctedBy: 'If its vote was taken back, the id of the copy that corrects it.',
    renews: 'For a renewal, the id of the proposal that enacted the original text.',
    requires: {
      type: 'array',
      items: { type: 'string', format: 'uuid' },
      description: 'Ids of the proposals that must be enacted first.',
    },
    failure: 'If it passed but could not be carried out, the name of the refusal.',
    decisionClass: { enum: VOTE_CLASSES, description: 'Which of the charter’s decision rules applies.' },
    membershipBeforeFreeze: {
      ...duration,
      description: 'How long someone must have been a member at the freeze to be on the roll.',
    },
    outage: { ...duration, description: 'An outage longer than this extends the vote.' },
    rule: { ...rule, description: 'What it takes to pass; null before the freeze.' },
    rollRoot: root,
    extended,
    outcome: { ...outcome, description: 'The outcome of the vote; null until there is one.' },
    elected: 'The code of the winning option, or of the first of several, if any.',
    winners: {
      type: 'array',
      items: { type: 'string' },
      description: 'The codes of all winning options, best first; null until an election is counted.',
    },
    holders: {
      type: 'array',
      items: { type: 'string', format: 'uuid' },
      description: 'Ids of those whom an election would replace, as of the freeze; otherwise null.',
    },
    orders: {
      type: 'array',
      description: 'What a passed election to a role orders; otherwise null.',
      items: {
        type: 'object',
        required: ['kind', 'person', 'role', 'isDone'],
        properties: {
          kind: { enum: ['grant-role', 'recall-role'], description: 'Whether the person gets the role or loses it.' },
          person: { type: 'string', format: 'uuid', description: 'Id of a winner, or of a replaced holder.' },
          role: { enum: OFFICES, description: 'The role.' },
          until: { type: 'string', format: 'date-time', description: 'When the term expires.' },
          isDone: { type: 'boolean', description: 'Whether it was carried out.' },
          cause: { type: 'string', description: 'If it was given up, the name of the refusal that prevented it.' },
        },
      },
    },
    forgone: {
      type: 'array',
      description: 'The winners whose term ended before it began; null if there are none.',
      items: {
        type: 'object',
        required: ['person', 'how'],
        properties: {
          person: { type: 'string', format: 'uuid', description: 'Id of the winner.' },
          how: { enum: ['declined', 'recalled'], description: 'Whether they declined the term, or were recalled.' },
        },
      },
    },
    certificate: { ...certificate, description: 'The certified result of the vote.' },
    aftermath: enactmentDelaysSchema,
    sealing: {
      ...sealing,
      description: 'The settings for encrypting ballots; null before the freeze, or if the vote is not sealed.',
    },
    unsealingUntil: 'The deadline for trustees to open sealed ballots.',
    topic: 'Code of one of the charter’s topics.',
    privacy: {
      enum: [...PRIVACIES, null],
      description: 'Who can read the ballots. Before the freeze this is the level requested, or null for the default.',
    },
    delegation: {
      ...objectOf<FrozenDelegation, keyof FrozenDelegation>(
        {},
        {
          session: { type: 'string', description: 'Id of the session whose proxies apply, for a vote in its room.' },
          topic: { type: 'string' },
          cap: count('The most votes a delegate can carry besides their own. No limit if absent.'),
        },
      ),
      description: 'The delegation rules fixed at the freeze, if delegation applies.',
    },
    emergency: {
      ...objectOf<FrozenEmergency>({
        session: { type: 'string', format: 'uuid' },
        presence: { allOf: [StatedFraction], description: 'The share of eligible voters who must be present.' },
        effect: { ...duration, description: 'How long the decision lasts unless it is ratified.' },
      }),
      description: 'The terms of the vote, if it is held in an emergency session.',
    },
    meeting: 'Id of the session that decides it by a show of hands; null for a vote by ballot.',
    atTable: 'True if the council took the vote at a table; otherwise null.',
    room: 'Id of the session at which the vote was started, to be decided in the room; null for any other vote.',
    contestableUntil: 'The deadline for disputing the vote. Enactment waits until then, except for emergency votes.',
    disputes: { minimum: 0, description: 'How many disputes are open on its vote.' },
    timelockedUntil: 'When the delay before enactment ends.',
    vetoUntil: 'The deadline for a veto.',
    vetoes: { type: 'array', items: veto, description: 'The vetoes that guardians have cast.' },
    vetoedCertificate: { ...certificate, description: 'The certificate of the vote that guardians vetoed, if any.' },
    decidedBy: { enum: BODIES, description: 'Who decides it.' },
    councillors: {
      type: 'array',
      items: { type: 'string', format: 'uuid' },
      description: 'Ids of the stewards on the roll of a council’s vote; null for other votes, and for non-members.',
    },
    proposer: 'The proposer’s id.',
    title: 'The proposal’s title.',
    writtenAgainst: 'The charter revision the text was based on.',
    draftedAt: 'When the proposal was drafted.',
    frozenAt: 'The log position of the freeze; null before it.',
    frozenTime: 'When the proposal was frozen; null until then.',
    charterRevision: 'The charter revision at the freeze; null before it.',
    opensAt: 'When the vote opens; null before the freeze.',
    closesAt: 'When the vote closes; null before the freeze.',
    swingFrom: 'A change in the outcome after this time extends the vote.',
    earlyClose: {
      ...objectOf<EarlyClose>({
        quiet: {
          ...duration,
          description:
            'How long all ballots must stay unchanged before an early close, unless the vote is open and unanimous.',
        },
      }),
      description: 'The terms for closing the vote early; null if it cannot be.',
    },
    equalLinks:
      'How a ranked count orders links with equal support: `less-opposed` favours the one with less opposition; ' +
      'null treats them as equal.',
    rollSize: 'The number of people on the roll; null until it is sealed.',
    pollsClosedAt: 'The log position at which the polls closed; null until then.',
    canvass: { ...duration, description: 'The time allowed for counting paper ballots; null if the vote takes none.' },
    canvassUntil: 'The deadline for counting paper ballots, if any.',
    enteredBallots: 'True if stewards can enter ballots for members without a sign-in; otherwise null.',
  },
  {
    names: namesSchema(PROPOSAL_NAME_FIELDS),
    counts: {
      oneOf: [plainCounts, markedCounts, unreadCounts, { type: 'null' }],
      description:
        'The ballots so far, or the certified counts. ' +
        'It is null before the vote opens, and for non-members until certification.',
    },
    certificateHash: {
      type: ['string', 'null'],
      pattern: '^[0-9a-f]{64}$',
      description: 'SHA-256 of the certificate’s canonical JSON. A recount returns the same hash.',
    },
  },
);

const decidedVote = {
  ...objectOf<DecidedVote>({
    round: { type: 'integer', minimum: 1, description: 'The proposal’s `round` at the time.' },
    title: { type: 'string', description: 'The title that was voted on, even if the proposal was rewritten later.' },
    override: { type: 'boolean', description: 'Whether it was a vote on overriding a veto.' },
    council: { type: 'boolean', description: 'Whether it was a vote of the council.' },
    decidedAt: { type: 'string', format: 'date-time', description: 'When its result was certified.' },
    outcome: { ...outcome, description: 'Its certified outcome, even if it was annulled later.' },
    eligible: count('The number of people on its roll.'),
    voted: count('The votes cast, with abstentions and delegated votes, but without spoiled ballots.'),
  }),
  description: 'The vote that this row is about. Only given with `from` or `to`.',
};
export const listedProposal = {
  ...proposalPage,
  properties: { ...(proposalPage['properties'] as object), decidedVote },
};
