// Routes for checking a vote: its outlook, a voter's own ballot and roll entry, and a recount.
import { Controller, Get } from '@nestjs/common';
import { assertMembersOnly, communityView, type Somebody } from '#community';
import {
  answer,
  Answers,
  count,
  Describes,
  ForLinkedPersons,
  Inquiries,
  Listing,
  logPosition,
  LogReader,
  notFound,
  objectOf,
  PathId,
  Reading,
  Rejects,
  Secrets,
  Viewing,
  Views,
  momentOf,
  ServiceClock,
} from '#http';
import { findBallotPosition } from '../voting/ballot-entry.ts';
import { ballotRejections } from '../voting/rejections.ts';
import { BALLOTS_KEY } from '../voting/secrecy.ts';
import { ballotCountInquiry as countInquiry } from './counting.ts';
import {
  certificate,
  countDetails,
  election,
  electionCounts,
  outcome,
  plainCounts,
  rule,
  withCounts,
} from '../voting/result.schemas.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { claimStateIn } from '../paper-votes/paper-votes.queries.ts';
import { pollingView } from '../paper-votes/paper-votes.view.ts';
import { ballotKey } from '../voting/vote-key.ts';
import {
  assertCountsVisible,
  isElectionVote,
  isVotingOpen,
  outlookFor,
  ownBallotOf,
  currentVoteKey,
  findVisibleProposal,
  BALLOT_STANDINGS,
  type ElectionOutlook,
  type OwnBallot,
  type VoteOutlook,
} from '../protocol-status/protocol-status.queries.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { recountInquiry, type AlternativeResult, type Recount, type Recounted, type RecountedVote } from './recount.ts';
import type { RollEntry } from '../voting/roll.ts';
import { RollEntries } from '../voting/roll-entry.ts';
import { parseRuleParts } from '../voting/rule-asked.ts';
import { CountAsked, RuleAsked } from '../voting/rule-asked.commands.ts';
import type { Counted } from '../proposal-state/certificate.ts';

const hash = { type: 'string', pattern: '^[0-9a-f]{64}$' };
const recountedRoll = count('The number of people on the roll, rebuilt from the recorded admissions.');
export const recountedVote = withCounts(
  objectOf<Omit<RecountedVote, keyof Counted>, keyof typeof countDetails>(
    {
      roll: recountedRoll,
      outcome: { ...outcome, description: 'The outcome according to the recount.' },
    },
    countDetails,
  ),
);
const recounted = withCounts(
  objectOf<Omit<Recounted, keyof Counted>, keyof typeof countDetails>(
    {
      roll: recountedRoll,
      ballotsHash: {
        ...hash,
        description:
          'SHA-256 of one line, `voter choice position` and a line feed, for each counted ballot as recorded, in log order.',
      },
      outcome: { ...outcome, description: 'The outcome according to the recount.' },
    },
    countDetails,
  ),
);
const recountAnswer = objectOf<Recount, 'leftOut' | 'otherwise'>(
  {
    proposal: { type: 'string', format: 'uuid' },
    round: logPosition('Which vote on the proposal this is about, counting from 1.'),
    certificate: { ...certificate, description: 'The certified result of the vote.' },
    certificateHash: { ...hash, description: 'SHA-256 of the canonical JSON of the certificate.' },
    recounted: { ...recounted, description: 'The result of the recount.' },
    agrees: { type: 'boolean', description: 'Whether the counts, roll and outcome match the certificate.' },
  },
  {
    leftOut: {
      type: 'array',
      items: { type: 'string', format: 'uuid' },
      description:
        'Voters whose ballots the certificate left out as spoiled, although the keys on record open them. The ' +
        'recount includes them.',
    },
    otherwise: {
      ...objectOf<AlternativeResult, 'election'>(
        {
          rule: { ...rule, description: 'The decision rule applied.' },
          outcome: { ...outcome, description: 'The outcome under that rule.' },
        },
        { election: { ...election, description: 'How the options fared.' } },
      ),
      description: 'The result under the rule and method you asked for.',
    },
  },
);
const open = {
  roll: count('The number of people on the roll.'),
  rule: { ...rule, description: 'The decision rule applied.' },
  closesAt: { type: 'string', format: 'date-time', description: 'When the vote closes, unless it is extended.' },
  outcome: { ...outcome, description: 'The outcome if the vote closed now.' },
  outstanding: count('How many people on the roll have not voted.'),
};
const outlook = {
  oneOf: [
    objectOf<VoteOutlook>({
      ...plainCounts.properties,
      ...open,
      yesNeeded: {
        type: ['integer', 'null'],
        minimum: 0,
        description: 'How many more yes ballots it needs to pass; null if too few voters remain.',
      },
    }),
    objectOf<ElectionOutlook>({ ...electionCounts.properties, ...open }),
  ],
};
const rollEntryAnswer = objectOf<RollEntry>({
  person: { type: 'string', format: 'uuid', description: 'Your id.' },
  salt: { ...hash, description: 'The salt hashed into your entry, in hex.' },
  index: count('Your index on the roll, counting from 0.'),
  size: { type: 'integer', minimum: 1, description: 'The number of people on the roll.' },
  path: { type: 'array', items: hash, description: 'The Merkle proof: sibling hashes from your entry up to the root.' },
  root: { ...hash, description: 'The Merkle root of the sealed roll.' },
});
const ownBallotAnswer = objectOf<OwnBallot & { readonly position: number | null }>({
  choice: {
    type: ['string', 'null'],
    description: 'Your choice; null if you have no ballot, or it is secret or still sealed.',
  },
  castAt: {
    type: ['string', 'null'],
    format: 'date-time',
    description: 'When you cast your ballot; null if you have none.',
  },
  position: {
    type: ['integer', 'null'],
    minimum: 1,
    description: 'The ballot’s position in the log. `GET /receipts/{position}` returns a receipt for it.',
  },
  standing: {
    type: 'string',
    enum: BALLOT_STANDINGS,
    description:
      'Whether your ballot counts. With `no-ballot`, a delegate may have voted for you: see `/proposals/{proposal}/delegation`.',
  },
});

@Controller('proposals/:proposal')
export class CheckingController {
  private readonly rollEntries: RollEntries;

  constructor(
    private readonly views: Views,
    private readonly inquiries: Inquiries,
    private readonly secrets: Secrets,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {
    this.rollEntries = new RollEntries(inquiries);
  }

  @Get('ballot')
  @ForLinkedPersons()
  @Describes('Get your ballot in the latest vote, and whether it counts')
  @Answers('OwnBallot', ownBallotAnswer)
  async own(@PathId('proposal') proposal: string, @Reading() at: Reading, @Viewing() viewer: Somebody) {
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const row = findVisibleProposal(tables, viewer, proposal) ?? notFound('proposal', proposal);
    const community = await this.views.read(communityView, { asOf: position, waitFor: position });
    const polling = await this.views.read(pollingView, { asOf: position, waitFor: position });
    const claim = polling.tables.claim.get(ballotKey(currentVoteKey(row), viewer.person));
    const own = ownBallotOf(
      tables,
      row,
      viewer.person,
      { people: community.tables, now: momentOf(at, this.log, this.clock) },
      claim && { ...claim, state: claimStateIn(row, claim) },
    );
    const entry = own.castAt === null ? undefined : findBallotPosition(this.log, proposal, viewer.person, position);
    return answer(position, { ...own, position: entry ?? null });
  }

  @Get('roll-entry')
  @ForLinkedPersons()
  @Describes(
    'Get proof that you are on a vote’s roll',
    'A Merkle proof (RFC 6962) from your entry to the root that was recorded when the roll was sealed. A leaf is ' +
      'SHA-256(0x00 ‖ salt ‖ PersonId), and a node is SHA-256(0x01 ‖ left ‖ right).',
  )
  @Answers('RollEntry', rollEntryAnswer)
  @Rejects('RollNotSealed', 'NotOnRoll', 'RollDiffers', 'TooMuchContention', 'ShuttingDown')
  async rollEntry(@PathId('proposal') proposal: string, @Reading() at: Reading, @Viewing() viewer: Somebody) {
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const { frozenAt, rollRoot: root } =
      findVisibleProposal(tables, viewer, proposal) ?? notFound('proposal', proposal);
    if (frozenAt === null || root === null) throw proposalRejections.RollNotSealed();
    return answer(
      position,
      await this.rollEntries.proveEntry(viewer.person, { proposal, frozenAt, root }, this.secrets.key('roll')),
    );
  }

  @Get('outlook')
  @ForLinkedPersons()
  @Describes(
    'Get the standing of an open vote, and what it needs to pass',
    'For members. Use the parameters to try a different decision rule. If there are several options, it shows which would win.',
  )
  @Answers('Outlook', outlook)
  @Rejects('MembersOnly', 'VotingNotOpen', 'InvalidRules', 'CountsNotTold', 'TooMuchContention', 'ShuttingDown')
  async outlook(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(RuleAsked) asked: RuleAsked,
    @Viewing() viewer: Somebody,
  ) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const row = findVisibleProposal(tables, viewer, proposal) ?? notFound('proposal', proposal);
    assertCountsVisible(row);
    const isInLog = isVotingOpen(row) && (isElectionVote(row) || row.delegation !== null);
    const counted = isInLog
      ? await this.inquiries.answer(countInquiry, { proposal }, { by: viewer.person, asOf: position })
      : undefined;
    const shown = outlookFor(tables, row, parseRuleParts(asked), counted);
    if (!shown) throw ballotRejections.VotingNotOpen({ phase: row.state });
    return answer(position, shown);
  }

  @Get('recount')
  @ForLinkedPersons()
  @Describes(
    'Recount the latest certified vote',
    'For members. Rebuilds the ballots, roll and outcome from the log and compares them with the certificate. ' +
      'Use the parameters to try a different rule or method.',
  )
  @Answers('Recount', recountAnswer)
  @Rejects(
    'MembersOnly',
    'NotCertified',
    'InvalidRules',
    'NotAnElection',
    'CountsNotTold',
    'TooMuchContention',
    'ShuttingDown',
  )
  async recount(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(CountAsked) asked: CountAsked,
    @Viewing() viewer: Somebody,
  ) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(protocolStatusView, at);
    if (!findVisibleProposal(tables, viewer, proposal)) notFound('proposal', proposal);
    return answer(
      position,
      await this.inquiries.answer(
        recountInquiry,
        {
          proposal,
          under: parseRuleParts(asked),
          key: this.secrets.key(BALLOTS_KEY),
          ...(asked.method ? { method: asked.method } : {}),
        },
        { by: viewer.person, asOf: position },
      ),
    );
  }
}
