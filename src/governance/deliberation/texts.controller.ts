// Routes for proposal revisions, protocol history, and diffs of both.
import { Controller, Get, Post } from '@nestjs/common';
import { Type } from 'class-transformer';
import { IsInt, Max, Min } from 'class-validator';
import { type ProtocolOrigin, BODIES } from '#community';
import type { Viewer } from '#kernel';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  count,
  Describes,
  ForLinkedPersons,
  Listing,
  notFound,
  objectOf,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  rowOf,
  Viewing,
  Views,
} from '#http';
import { CLAUSES } from '../proposal-state/clause.commands.ts';
import { TEXT_REJECTIONS } from '../proposals/text-checks.ts';
import { SINGLE_MEASURES } from '../proposals/measure.commands.ts';
import { ChooseOne, ReviseProposal } from '../proposals/proposal.commands.ts';
import type { TextDiff } from './text-diff.ts';
import {
  diffProtocolVersions,
  listProtocolVersions,
  diffRevisions,
  findVisibleRevision,
  listVisibleRevisions,
} from './texts.queries.ts';
import { ENDINGS, textsView } from './texts.view.ts';
import { Doc } from '#validation';

/** The two revisions to compare. */
class Compared {
  @Doc('The revision to compare from.')
  @Type(() => Number)
  @IsInt()
  @Min(1)
  @Max(1_000_000_000)
  readonly from!: number;

  @Doc('The revision to compare to.')
  @Type(() => Number)
  @IsInt()
  @Min(1)
  @Max(1_000_000_000)
  readonly to!: number;
}

const number = { type: 'integer', minimum: 1 };
export const requires = {
  type: 'array',
  items: { type: 'string', format: 'uuid' },
  description: 'Ids of the proposals that must be enacted first.',
};
export const measure = { oneOf: [...Object.values(SINGLE_MEASURES), ChooseOne] };
export const differenceAnswer = {
  added: count('The number of lines added.'),
  removed: count('The number of lines removed.'),
  diff: {
    type: 'string',
    description:
      'A unified diff of the title, topic, requirements, privacy, deciding body, attachment ids, prose and measure (as JSON). Empty if nothing differs.',
  },
};
const diffAnswer = objectOf<TextDiff>({
  from: { ...number, description: 'The revision to compare from.' },
  to: { ...number, description: 'The revision to compare to.' },
  ...differenceAnswer,
});
const revisionRow = rowOf(textsView.tables.revision, {
  key: '`<ProposalId>.<revision>`.',
  proposal: { format: 'uuid' },
  revision: { ...number, description: 'The revision’s number, counting from 1.' },
  shown: { enum: ['community', 'public'], description: 'Who may read it.' },
  measure: { ...measure, description: 'What happens if the proposal passes.' },
  requires,
  attachments: {
    type: 'array',
    items: { type: 'string', pattern: '^[0-9a-f]{64}$' },
    description: 'Ids of the attached files. Only members can look them up.',
  },
  textHash: {
    pattern: '^[0-9a-f]{64}$',
    description:
      'SHA-256 of the title, prose and measure, with any topic, requirements, privacy, attachments and `decidedBy: council` (RFC 8785), as recorded when this revision is frozen.',
  },
  amendment: {
    ...objectOf<{ readonly amendment: string; readonly author: string }>({
      amendment: { type: 'string', format: 'uuid' },
      author: { type: 'string', description: 'The author’s id.' },
    }),
    description: 'The amendment this revision came from, if any.',
  },
  frozenAt: 'When this revision was last frozen, if ever.',
  title: 'The proposal’s title.',
  privacy: 'The ballot privacy requested; null for the default.',
  decidedBy: { enum: BODIES, description: 'Who is to decide it.' },
  writtenAgainst: 'The charter revision the text was based on.',
  writtenAt: 'When this version was written.',
});
const protocolTextRow = rowOf(textsView.tables.protocolText, {
  key: '`<code>.<revision>`.',
  revision: { ...number, description: 'The revision’s number, counting from 1.' },
  clauses: {
    type: 'array',
    items: { oneOf: Object.values(CLAUSES) },
    description: 'The clauses that the service enforces.',
  },
  origin: {
    ...objectOf<ProtocolOrigin, 'address'>(
      {
        community: { type: 'string', description: 'The name or web address of the original community.' },
        protocol: { type: 'string', description: 'The protocol’s code in that community.' },
        textHash: {
          type: 'string',
          pattern: '^[0-9a-f]{64}$',
          description: 'The SHA-256 hash recorded when that community froze the text.',
        },
      },
      { address: { type: 'string', description: 'The address of the protocol’s public page in that community.' } },
    ),
    description: 'The community the text came from, according to its proposer; null if none was named.',
  },
  from: { ...number, description: 'The log position at which it came into force.' },
  endedFrom: { minimum: 1, description: 'The log position at which it ceased to apply; null while it is in force.' },
  ending: { enum: ENDINGS, description: 'How the text ceased to apply; null while it is in force.' },
  endedBy: 'Id of the proposal that replaced or repealed it, if any.',
  title: 'The protocol’s title.',
  until: 'The protocol’s expiry date, if it has one.',
  proposal: 'Id of the proposal that enacted this text.',
  charterRevision: 'The charter revision that brought the text into force.',
  enactedAt: 'When this text came into force.',
  endedAt: 'When the text ceased to apply; null while it is in force.',
});

@Controller('proposals/:proposal')
export class RevisionController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Post('revisions')
  @ForLinkedPersons()
  @Describes(
    'Revise your proposal',
    'Possible while it is a draft, submitted or in deliberation. After admission, the kind of measure and the protocol cannot change.',
  )
  @Rejects(
    'NoSuchProposal',
    'NotTheProposer',
    'MembersOnly',
    'CommunityNotInForce',
    'WrongPhase',
    'CharterRevisionRequired',
    'NoSuchCharterRevision',
    'NeedsRebase',
    'AnotherMatter',
    'TextUnchanged',
    'StaysWithMembers',
    ...TEXT_REJECTIONS,
  )
  revise(@Command(ReviseProposal) command: ReviseProposal, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('revisions')
  @Public()
  @Describes('List a proposal’s revisions', 'Oldest first. Non-members see only the public ones.')
  @Answers('Revision', revisionRow, 'page')
  async list(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(Paging) { cursor, limit }: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(textsView, at);
    return answer(position, listVisibleRevisions(tables, viewer, proposal, { after: cursor, limit }));
  }

  @Get('revisions/:revision')
  @Public()
  @Describes('Get a revision of a proposal')
  @Answers('Revision', revisionRow)
  async one(
    @PathId('proposal') proposal: string,
    @PathId('revision', 'The revision’s number, counting from 1.') revision: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(textsView, at);
    return answer(
      position,
      findVisibleRevision(tables, viewer, proposal, Number(revision)) ?? notFound('text revision', revision),
    );
  }

  @Get('diff')
  @Public()
  @Describes('Compare two revisions of a proposal')
  @Answers('TextDiff', diffAnswer)
  async diff(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(Compared) { from, to }: Compared,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(textsView, at);
    const requireRevision = (number: number) =>
      findVisibleRevision(tables, viewer, proposal, number) ?? notFound('text revision', String(number));
    return answer(position, diffRevisions(requireRevision(from), requireRevision(to)));
  }
}

@Controller('protocols/:protocol')
export class ProtocolHistoryController {
  constructor(private readonly views: Views) {}

  @Get('history')
  @Public()
  @Describes('List every version of a protocol', 'Oldest first, with the dates and votes that began and ended each.')
  @Answers('ProtocolRevision', protocolTextRow, 'page')
  async history(
    @PathId('protocol') protocol: string,
    @Reading() at: Reading,
    @Listing(Paging) { cursor, limit }: Paging,
  ) {
    const { position, tables } = await this.views.read(textsView, at);
    return answer(position, listProtocolVersions(tables, protocol, { after: cursor, limit }));
  }

  @Get('diff')
  @Public()
  @Describes('Compare two versions of a protocol', 'Use the revision numbers from its history.')
  @Answers('TextDiff', diffAnswer)
  async diff(@PathId('protocol') protocol: string, @Reading() at: Reading, @Listing(Compared) { from, to }: Compared) {
    const { position, tables } = await this.views.read(textsView, at);
    return answer(
      position,
      diffProtocolVersions(tables, protocol, from, to) ??
        notFound('text of the protocol', `${protocol} ${from} or ${to}`),
    );
  }
}
