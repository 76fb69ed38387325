// Routes by which a vote can be checked: how it stands, what became of one's own ballot and entry on the roll, and a recount.
import { Controller, Get } from '@nestjs/common';
import { admissionsOf, communityView, type Somebody } from '../../community/index.ts';
import { Answers, Describes, ForLinkedPersons, Inquiries, Listing, LogReader, PathId, Reading, Rejects, Secrets, Viewing, Views, answer, notFound, objectOf } from '../../http/index.ts';
import { ballotEntry } from './ballot-entry.ts';
import { ballotRejections } from './ballot.ts';
import { BALLOTS_KEY } from '../privacy/secrecy.ts';
import { count as countInquiry } from './counting.ts';
import { certificate, count, delegation, election, electionCounts, outcome, paper, provisional, plainCounts, position, rule, spoiled, withCounts } from './result.schemas.ts';
import { protocolStatus } from '../proposal/protocol-status.view.ts';
import { claimStateIn } from '../polling/polling.queries.ts';
import { pollingView } from '../polling/polling.view.ts';
import { ballotKey } from '../proposal/ballots-on-record.ts';
import { countsTold, membersOnly, isBetweenOptions, isOpen, outlookFor, ownBallot, presentVote, proposalFor, STANDINGS, type ElectionOutlook, type OwnBallot, type VoteOutlook } from '../proposal/queries.ts';
import { proposalRejections } from '../proposal/rejections.ts';
import { recount, type Otherwise, type Recount, type Recounted, type RecountedVote } from './recount.ts';
import type { RollEntry } from './roll.ts';
import { RollEntries } from './roll-entry.ts';
import { partsOf } from './rule-asked.ts';
import { CountAsked, RuleAsked } from './rule-asked.commands.ts';
import type { Counted } from './certificate.ts';

const hash = { type: 'string', pattern: '^[0-9a-f]{64}$' };
const recountedRoll = { ...count, description: 'Persons on the roll, by the admissions on record.' };
export const recountedVote = withCounts(objectOf<Omit<RecountedVote, keyof Counted>, 'delegation' | 'paper' | 'provisional' | 'spoiled'>({ roll: recountedRoll, outcome }, { delegation, paper, provisional, spoiled }));
const recounted = withCounts(objectOf<Omit<Recounted, keyof Counted>, 'delegation' | 'paper' | 'provisional' | 'spoiled'>({
  roll: recountedRoll,
  ballotsHash: { ...hash, description: 'SHA-256 over a line `voter choice position`, ended by a line feed, for each ballot that counts, as they are on record, in the order of positions.' },
  outcome,
}, { delegation, paper, provisional, spoiled }));
const recountAnswer = objectOf<Recount, 'leftOut' | 'otherwise'>(
  {
    proposal: { type: 'string', format: 'uuid' },
    round: position,
    certificate,
    certificateHash: { ...hash, description: 'SHA-256 of the canonical JSON of the certificate.' },
    recounted,
    agrees: { type: 'boolean', description: 'Whether counts, roll and outcome are those of the certificate.' },
  },
  {
    leftOut: { type: 'array', items: { type: 'string', format: 'uuid' }, description: 'Voters whose ballots were left out as spoiled although the keys on record open them. They are in the recount.' },
    otherwise: { ...objectOf<Otherwise, 'election'>({ rule, outcome }, { election }), description: 'By the rule and the method that were asked for.' },
  },
);
const open = {
  roll: { ...count, description: 'Persons on the roll.' },
  rule,
  closesAt: { type: 'string', format: 'date-time', description: 'A late swing can still extend it.' },
  outcome: { ...outcome, description: 'If the vote closed now.' },
  outstanding: { ...count, description: 'Persons on the roll without a ballot.' },
};
const outlook = {
  oneOf: [
    objectOf<VoteOutlook>({
      ...plainCounts.properties, ...open,
      yesNeeded: { type: ['integer', 'null'], minimum: 0, description: 'Least number of further ballots, all yes, with which it passes; null: not even all that are outstanding would do.' },
    }),
    objectOf<ElectionOutlook>({ ...electionCounts.properties, ...open }),
  ],
};
const rollEntryAnswer = objectOf<RollEntry>({
  person: { type: 'string', format: 'uuid' },
  salt: hash,
  index: { ...count, description: 'Place on the roll, from 0.' },
  size: { type: 'integer', minimum: 1 },
  path: { type: 'array', items: hash, description: 'Siblings from the entry upwards.' },
  root: hash,
});
const ownBallotAnswer = objectOf<OwnBallot & { readonly position: number | null }>({
  choice: { type: ['string', 'null'], description: 'null as well while the vote is sealed, and where it is secret.' },
  castAt: { type: ['string', 'null'], format: 'date-time' },
  position: { type: ['integer', 'null'], minimum: 1, description: 'Of the ballot in the log: `GET /receipts/{position}` gives a receipt for it.' },
  standing: {
    type: 'string', enum: STANDINGS,
    description: '`no-ballot`: none of one’s own; whether a delegate has carried the vote, `/proposals/{proposal}/delegation` tells.',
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
  ) {
    this.rollEntries = new RollEntries(inquiries);
  }

  @Get('ballot')
  @ForLinkedPersons()
  @Describes('One’s own ballot in the last vote, and whether it counts')
  @Answers(ownBallotAnswer)
  async own(@PathId('proposal') proposal: string, @Reading() at: Reading, @Viewing() viewer: Somebody) {
    const { position, tables } = await this.views.read(protocolStatus, at);
    const row = proposalFor(tables, viewer, proposal) ?? notFound('proposal', proposal);
    const community = await this.views.read(communityView, { asOf: position, waitFor: position });
    const polling = await this.views.read(pollingView, { asOf: position, waitFor: position });
    const claim = polling.tables.claim.get(ballotKey(presentVote(row), viewer.person));
    const own = ownBallot(tables, row, viewer.person, admissionsOf(community.tables, viewer.person), claim && { ...claim, state: claimStateIn(row, claim) });
    const entry = own.castAt === null ? undefined : ballotEntry(this.log, proposal, viewer.person, position);
    return answer(position, { ...own, position: entry ?? null });
  }

  @Get('roll-entry')
  @ForLinkedPersons()
  @Describes('One’s own entry on the sealed roll, with its proof', 'A leaf is SHA-256(0x00 ‖ salt ‖ PersonId), a node SHA-256(0x01 ‖ left ‖ right): RFC 6962. The root is the one that was sealed.')
  @Answers(rollEntryAnswer)
  @Rejects('RollNotSealed', 'NotOnRoll', 'RollDiffers', 'TooMuchContention', 'ShuttingDown')
  async rollEntry(@PathId('proposal') proposal: string, @Reading() at: Reading, @Viewing() viewer: Somebody) {
    const { position, tables } = await this.views.read(protocolStatus, at);
    const { frozenAt, rollRoot: root } = proposalFor(tables, viewer, proposal) ?? notFound('proposal', proposal);
    if (frozenAt === null || root === null) throw proposalRejections.RollNotSealed();
    return answer(position, await this.rollEntries.of(viewer.person, { proposal, frozenAt, root }, this.secrets.key('roll')));
  }

  @Get('outlook')
  @ForLinkedPersons()
  @Describes('How an open vote stands, and what it needs to pass', 'For members; by its own rule, or with parts of another in its place. Between options: which of them would be elected.')
  @Answers(outlook)
  @Rejects('MembersOnly', 'VotingNotOpen', 'InvalidRules', 'CountsNotTold', 'TooMuchContention', 'ShuttingDown')
  async outlook(@PathId('proposal') proposal: string, @Reading() at: Reading, @Listing(RuleAsked) asked: RuleAsked, @Viewing() viewer: Somebody) {
    membersOnly(viewer);
    const { position, tables } = await this.views.read(protocolStatus, at);
    const row = proposalFor(tables, viewer, proposal) ?? notFound('proposal', proposal);
    countsTold(row);
    const isInLog = isOpen(row) && (isBetweenOptions(row) || row.delegation !== null);
    const counted = isInLog ? await this.inquiries.answer(countInquiry, { proposal }, { by: viewer.person, asOf: position }) : undefined;
    const shown = outlookFor(tables, row, partsOf(asked), counted);
    if (!shown) throw ballotRejections.VotingNotOpen({ phase: row.state });
    return answer(position, shown);
  }

  @Get('recount')
  @ForLinkedPersons()
  @Describes('Count the last certified vote once more', 'For members. From the log alone: ballots, roll and outcome, held against the certificate; and by another rule or method, if one is given.')
  @Answers(recountAnswer)
  @Rejects('MembersOnly', 'NotCertified', 'InvalidRules', 'NotAnElection', 'CountsNotTold', 'TooMuchContention', 'ShuttingDown')
  async recount(@PathId('proposal') proposal: string, @Reading() at: Reading, @Listing(CountAsked) asked: CountAsked, @Viewing() viewer: Somebody) {
    membersOnly(viewer);
    const { position, tables } = await this.views.read(protocolStatus, at);
    if (!proposalFor(tables, viewer, proposal)) notFound('proposal', proposal);
    return answer(position, await this.inquiries.answer(recount, { proposal, under: partsOf(asked), key: this.secrets.key(BALLOTS_KEY), ...(asked.method ? { method: asked.method } : {}) }, { by: viewer.person, asOf: position }));
  }
}
