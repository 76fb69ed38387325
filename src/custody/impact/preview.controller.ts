// The API route that previews a proposal's clauses against recent movements.
import { Controller, Get } from '@nestjs/common';
import { Type } from 'class-transformer';
import { IsInt, Matches, Max, Min } from 'class-validator';
import { assertMembersOnly, type Conflict, type Somebody } from '#community';
import { findVisibleProposal, protocolStatusView } from '#governance';
import {
  Answers,
  count,
  Describes,
  ForLinkedPersons,
  Inquiries,
  instant,
  Listing,
  listOf,
  LogReader,
  momentOf,
  notFound,
  objectOf,
  PathId,
  Reading,
  Rejects,
  ServiceClock,
  text,
  timeDependentAnswer,
  uuid,
  Viewing,
  Views,
} from '#http';
import { instantOf, msOf } from '#kernel';
import { previewInquiry, PREVIEWED, type Preview, type PreviewCase } from './preview.ts';
import { Doc, Optional } from '#validation';

const DAY = 86_400_000;

class PreviewListing {
  @Doc('How many days to look back from now, or from `asOf`. Default: 30.')
  @Optional()
  @Type(() => Number)
  @IsInt()
  @Min(1)
  @Max(366)
  readonly days?: number;

  @Doc('The code of the option to preview, if the proposal has several.')
  @Optional()
  @Matches(/^[a-z0-9][a-z0-9-]{0,63}$/)
  readonly option?: string;
}

const counts = objectOf<Preview['judged']>({
  intake: count('The number of intakes.'),
  request: count('The number of requests.'),
  offer: count('The number of offers.'),
  acceptance: count('The number of acceptances.'),
  stay: count('The number of stays: periods that a lot spent with one custodian.'),
});
const previewAnswer = objectOf<Preview>({
  proposal: uuid(),
  protocol: text(),
  since: instant('The start of the period examined.'),
  judged: { ...counts, description: 'How many acts were examined.' },
  refused: { ...counts, description: 'How many of them would have been refused.' },
  clauses: {
    ...listOf(
      objectOf<Preview['clauses'][number]>({
        clause: text(),
        words: text(),
        refused: count('How many acts this clause would have refused.'),
      }),
    ),
    description: 'The result for each proposed clause.',
  },
  cases: {
    ...listOf(
      objectOf<PreviewCase>({
        position: { type: 'integer', minimum: 1, description: 'The act’s position in the log.' },
        at: instant('When it happened.'),
        act: { type: 'string', enum: PREVIEWED, description: 'The kind of act.' },
        lot: {
          ...uuid(),
          type: ['string', 'null'],
          description: 'The lot’s id; null for a request for an amount of a material.',
        },
        material: text(),
        parties: { ...listOf(uuid()), description: 'Ids of the parties that would not have received the lot.' },
        clauses: { ...listOf(text()), description: 'Ids of the clauses that would have refused it.' },
      }),
    ),
    description: 'The first 50 acts that would have been refused, in log order.',
  },
  conflicts: {
    ...listOf(
      objectOf<Conflict>({
        clause: text('Id of the proposed clause.'),
        protocol: text('Code of the protocol in force that it conflicts with.'),
        against: text('Id of the conflicting clause in that protocol.'),
        words: text('What the clause in force says.'),
        how: {
          type: 'string',
          enum: ['denied-here', 'denied-there', 'other-hands', 'no-share'],
          description:
            '`denied-here`: the clause in force denies what the new one allows. `denied-there`: the reverse. ' +
            '`other-hands`: no single role satisfies both. `no-share`: a recipient has a share under only one of them.',
        },
        hits: {
          ...listOf(text()),
          description: 'The ids of the parties, or the codes of the purposes, that are affected.',
        },
      }),
    ),
    description: 'Conflicts with other protocols in force.',
  },
});

@Controller('proposals/:proposal')
export class PreviewController {
  constructor(
    private readonly views: Views,
    private readonly inquiries: Inquiries,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {}

  @Get('preview')
  @ForLinkedPersons()
  @Describes(
    'Preview what a proposal’s clauses would have refused',
    'For members. Checks recent intakes, requests, offers and acceptances against the clauses, each as things stood at the time.',
  )
  @Answers('ProposalPreview', previewAnswer)
  @Rejects('MembersOnly', 'NothingToPreview', 'TooMuchContention', 'ShuttingDown')
  async preview(
    @PathId('proposal') proposal: string,
    @Reading() at: Reading,
    @Listing(PreviewListing) { days = 30, option }: PreviewListing,
    @Viewing() viewer: Somebody,
  ) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(protocolStatusView, at);
    if (!findVisibleProposal(tables, viewer, proposal)) notFound('proposal', proposal);
    const now = msOf(momentOf(at, this.log, this.clock));
    const since = instantOf(now - days * DAY);
    return timeDependentAnswer(
      position,
      await this.inquiries.answer(
        previewInquiry,
        { proposal, since, until: instantOf(now), ...(option === undefined ? {} : { option }) },
        { by: viewer.person, asOf: position },
      ),
    );
  }
}
