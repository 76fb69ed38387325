// Routes for listing role holders and resigning from a role.
import { Controller, Get, Post } from '@nestjs/common';
import { IsIn } from 'class-validator';
import {
  Acting,
  Answers,
  answer,
  Command,
  Commands,
  Describes,
  ForLinkedPersons,
  Listing,
  Paging,
  Reading,
  Rejects,
  rowOf,
  Secrets,
  Viewing,
  Views,
} from '#http';
import { toListOptions } from '#runtime';
import { listRoleHolders } from '../directory/community.queries.ts';
import { communityView } from '../directory/community.view.ts';
import { OFFICES, type Office } from '../charter/offices.ts';
import { LayDownRole } from './office.commands.ts';
import { responseSchemaFromRow } from '../directory/row-schema.ts';
import type { Viewer } from '#kernel';
import { Doc, Optional } from '#validation';

class RoleFilter extends Paging {
  @Doc('Only holders of this role.')
  @Optional()
  @IsIn(OFFICES)
  readonly role?: Office;

  @Doc('With `all`, also the terms that have ended.')
  @Optional()
  @IsIn(['current', 'all'])
  readonly terms?: 'current' | 'all';
}

const HOLDER = responseSchemaFromRow(
  rowOf(communityView.tables.role, {
    role: { enum: OFFICES, description: 'The role held.' },
    until: 'When the term ends; null if it has no end date.',
    proposal: 'Id of the proposal that granted the role; null if it came with the founding or with admission.',
    resting: 'Whether the role is on hold because its holder is suspended.',
    grantedAt: 'When the role was granted.',
  }),
  [],
  {
    name: { type: ['string', 'null'], description: 'The person’s name; null if it was erased.' },
    endedAt: {
      type: ['string', 'null'],
      format: 'date-time',
      description: 'When the term ended; null while it lasts.',
    },
  },
);

@Controller('roles')
export class RoleController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List roles, with their holders and terms',
    'For members. Others see their own only. Every member is a `member`: that role is not listed.',
  )
  @Answers('RoleHolder', HOLDER, 'page')
  async list(@Reading() at: Reading, @Listing(RoleFilter) { terms, ...filter }: RoleFilter, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(communityView, at);
    return answer(
      position,
      listRoleHolders(tables, viewer, (sealed) => this.secrets.open(sealed), {
        ...toListOptions(filter),
        withEnded: terms === 'all',
      }),
    );
  }

  @Post(':role/resignation')
  @ForLinkedPersons()
  @Describes('Resign from a role', 'Refused if it would leave fewer holders than the charter requires.')
  @Rejects('RoleNotHeld', 'RoleMinimum')
  layDown(@Command(LayDownRole) command: LayDownRole, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
