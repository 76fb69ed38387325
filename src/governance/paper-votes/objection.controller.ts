// Routes for inspecting a roll before it is fixed, and for objections to it.
import { Controller, Get, Post } from '@nestjs/common';
import { assertMembersOnly, readCommunity, communityView, readPersonName } from '#community';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  notFound,
  objectOf,
  Paging,
  PathId,
  Reading,
  Rejects,
  rowOf,
  Secrets,
  uuid,
  Viewing,
  Views,
} from '#http';
import { msOf, type Viewer } from '#kernel';
import { mapPage, toListOptions } from '#runtime';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { findVisibleProposal } from '../protocol-status/protocol-status.queries.ts';
import { hasVote } from '../proposal-state/on-roll.ts';
import { FindOnObjection, LayOpenRoll, ObjectToRoll } from './objection.commands.ts';
import { OBJECTION_FINDINGS, objectionRejections, OBJECTIONS } from './objections.ts';
import { objectionStateIn } from './paper-votes.queries.ts';
import { CLAIM_STATES, pollingView, type FindingShown } from './paper-votes.view.ts';

const objectionRow = rowOf(pollingView.tables.objection, {
  key: { format: 'uuid', description: 'The objection’s id.' },
  person: { format: 'uuid', description: 'Id of the person the objection is about.' },
  by: { format: 'uuid', description: 'Id of the person who objected.' },
  says: {
    enum: OBJECTIONS,
    description: '`missing` if the person should be on the roll, `not-entitled` if they should not.',
  },
  state: { enum: CLAIM_STATES, description: 'The status of the objection.' },
  grounds: { type: ['string', 'null'], description: 'The grounds for the objection; null if they were erased.' },
  findings: {
    type: 'array',
    items: objectOf<FindingShown>({
      steward: uuid('The steward’s id.'),
      finding: { type: 'string', enum: OBJECTION_FINDINGS, description: 'The steward’s finding.' },
      reason: { type: ['string', 'null'], description: 'The steward’s reason; null if it was erased.' },
    }),
    description: 'The stewards’ findings so far.',
  },
  madeAt: 'When the objection was made.',
});

interface Listed {
  readonly person: string;
  readonly name: string | null;
  readonly onRoll: boolean;
}

const LISTED = objectOf<Listed>({
  person: uuid(),
  name: { type: ['string', 'null'], description: 'The person’s name; null if it was erased.' },
  onRoll: {
    type: 'boolean',
    description:
      'Whether the person will be on the roll, barring objections. False if they have not been a member long enough.',
  },
});

@Controller('proposals/:proposal')
export class ObjectionController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
  ) {}

  @Post('provisional-roll')
  @ForLinkedPersons()
  @Describes(
    'Open the roll for inspection',
    'Anyone who may freeze the proposal can do this during deliberation. The roll stays open for the charter’s objection period. ' +
      'Members admitted later are not on it.',
  )
  @Rejects('NoSuchProposal', 'WrongPhase', 'StewardRequired', 'NoObjections', 'RollLiesOpen')
  lay(@Command(LayOpenRoll) command: LayOpenRoll, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('provisional-roll')
  @ForLinkedPersons()
  @Describes('Get the provisional roll', 'For members. Shows who would be entitled to vote, and who would not.')
  @Answers('ProvisionalRollEntry', LISTED, 'page')
  @Rejects('MembersOnly', 'RollNotLaidOpen')
  async roll(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(Paging) paging: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.readProposalAndPolling(proposal, at, viewer);
    const laid = tables.openRoll.get(proposal);
    const community = (await this.views.read(communityView, { asOf: position, waitFor: position })).tables;
    const charter = readCommunity(community);
    if (!laid || !charter) throw objectionRejections.RollNotLaidOpen();
    // Show the roll as it would be at the earliest possible freeze.
    const roll = {
      at: { position: laid.since, time: msOf(laid.until) },
      membershipBeforeFreeze: charter.rules.membershipBeforeFreeze,
    };
    return answer(
      position,
      mapPage(community.member.list(toListOptions(paging)), ({ key, admissions }) => ({
        person: key,
        name: readPersonName(community, key, viewer, (sealed) => this.secrets.open(sealed)),
        onRoll: hasVote(roll, key, { admissions }),
      })),
    );
  }

  @Post('objections')
  @ForLinkedPersons()
  @Describes(
    'Object to the roll',
    'Members can object that someone is missing or not entitled to vote. Non-members can object only about themselves.',
  )
  @Creates()
  @Rejects(
    'NoSuchProposal',
    'WrongPhase',
    'MembersOnly',
    'RollNotLaidOpen',
    'PersonNotLinked',
    'ObjectedAlready',
    'TooManyObjections',
  )
  object(@Command(ObjectToRoll) command: ObjectToRoll, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('objections/:objection/findings')
  @ForLinkedPersons()
  @Describes(
    'Rule on an objection to the roll',
    'For stewards who are not involved. Two matching findings decide it. An objection that is not decided in time changes nothing.',
  )
  @Rejects('NoSuchProposal', 'WrongPhase', 'StewardRequired', 'NoSuchObjection', 'OwnCase', 'ObjectionIsSettled')
  find(@Command(FindOnObjection) command: FindOnObjection, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('objections')
  @ForLinkedPersons()
  @Describes('List objections to the roll, with the findings on them', 'For members.')
  @Answers('Objection', objectionRow, 'page')
  @Rejects('MembersOnly')
  async list(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(Paging) paging: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables, row: present } = await this.readProposalAndPolling(proposal, at, viewer);
    const decrypt = (sealed: string) => this.secrets.open(sealed) ?? null;
    return answer(
      position,
      mapPage(tables.objection.list({ where: { proposal }, ...toListOptions(paging) }), (row) => ({
        ...row,
        state: objectionStateIn(tables, present, row),
        grounds: decrypt(row.grounds),
        findings: row.findings.map(({ steward, finding, reasons, reason }) => ({
          steward,
          finding,
          reason: reasons === undefined ? reason : decrypt(reasons),
        })),
      })),
    );
  }

  private async readProposalAndPolling(proposal: string, at: Reading, viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(protocolStatusView, at);
    const row = findVisibleProposal(tables, viewer, proposal) ?? notFound('proposal', proposal);
    return {
      position,
      row,
      tables: (await this.views.read(pollingView, { asOf: position, waitFor: position })).tables,
    };
  }
}
