// Offers a case file, and generates it on request with only what the requester may currently read.
import type { Readable } from 'node:stream';
import { Controller, Get, Header, Res } from '@nestjs/common';
import { IsIn } from 'class-validator';
import type { FastifyReply } from 'fastify';
import {
  caseFileEntries,
  caseFileRejections,
  cutWithdrawnWords,
  FILE_KINDS,
  smallCaseFileEntries,
  type Selection,
  type Subject,
} from '#history/case-files';
import {
  Answers,
  Describes,
  Downloads,
  Inquiries,
  Listing,
  notFound,
  PathId,
  prepareCompressedReply,
  Public,
  Reading,
  Rejects,
  type Download,
  type Html,
} from '#http';
import { EventCatalogue, isUuid } from '#kernel';
import { CommandExecutor } from '#runtime';
import { Doc, Optional } from '#validation';
import { RecordNames } from '../record/record-names.ts';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import { Visit } from '#web/visit.ts';
import { collectDisclosure } from './disclosure.ts';
import { listExhibits } from './exhibits.ts';
import { CaseFileOfferPage } from './offer.page.tsx';
import { describeProposal } from './proposal.ts';
import { buildCaseFileTitle } from './wording.ts';
import { CaseFileWriter } from './writer.service.ts';

function subjectFromPath({ params: { kind: asked, id } }: Visit, things: RecordNames): Subject | undefined {
  const kind = FILE_KINDS.find((one) => one === asked);
  if (kind === undefined || !isUuid(id)) return undefined;
  if (kind === 'vote') return things.proposalLink(id) && { kind, id };
  if (kind !== 'handover') return { kind, id };
  const lot = things.transferRow(id)?.lot;
  return lot === undefined ? undefined : { kind, id, lot };
}

class CaseFileQuery {
  @Doc(
    'Adds names, statements and evidence. For the parties and judges of a dispute, and for members in a meeting’s file.',
  )
  @Optional()
  @IsIn(['names'])
  readonly with?: 'names';
}

@Controller('case-files/:kind/:id')
export class CaseFileController {
  constructor(
    private readonly inquiries: Inquiries,
    private readonly catalogue: EventCatalogue,
    private readonly executor: CommandExecutor,
    private readonly downloads: Downloads,
    private readonly pages: Pages,
    private readonly writer: CaseFileWriter,
  ) {}

  @Page('about')
  async offer(@Visiting() visit: Visit, @Res({ passthrough: true }) reply: FastifyReply): Promise<Html> {
    const { subject, selection } = await this.downloads.make(reply, (download) => this.select(visit, download));
    const { votes = [], rulings = [] } = selection.findings;
    const exhibits = await listExhibits(visit, selection, (await describeProposal(visit, subject)).attached);
    const main = CaseFileOfferPage({
      visit,
      subject,
      title: await buildCaseFileTitle(visit, subject, selection),
      hasBallots: votes.some(({ checked }) => checked === 'ballots'),
      hasPrices: selection.entries.some(({ type }) => type === 'PriceSet'),
      hasEvidence: exhibits.some(({ row }) => row),
      isDisputed: rulings.length > 0,
      mayDisclose: (await collectDisclosure(visit, subject, selection)) !== undefined,
    });
    return this.pages.show(visit, { title: visit.words.caseFiles.link.title, main });
  }

  /** Served as a download, because a browser rewrites a page when saving it, which would break the signature. */
  @Page('')
  @Header('cache-control', 'no-store')
  save(@Visiting() visit: Visit, @Res({ passthrough: true }) reply: FastifyReply): Promise<Buffer | Readable> {
    return this.downloads.make(reply, async (download) => {
      const { subject, selection } = await this.select(visit, download);
      const isNamed = visit.query['with'] === 'names';
      const disclosed = isNamed ? await collectDisclosure(visit, subject, selection) : undefined;
      if (isNamed && !disclosed) throw caseFileRejections.NamesForPartiesOnly();
      const name = `case-file-${subject.kind}-${subject.id.slice(0, 8)}${isNamed ? '-with-names' : ''}.html`;
      const file = await this.writer.write(visit, subject, selection, disclosed, download);
      void reply.type('text/html; charset=utf-8').headers({
        'content-disposition': `attachment; filename="${name}"`,
        'biolithic-position': String(visit.position),
      });
      return prepareCompressedReply(reply, file);
    });
  }

  @Get()
  @Public()
  @Describes(
    'Download a case file',
    'A signed HTML file with the entries that you may read about one matter. Anybody can check it offline, with ' +
      '`biolithic verify file`.',
  )
  @Answers({ type: 'string' }, 'one', { mediaType: 'text/html' })
  @Rejects('NamesForPartiesOnly', 'TooMuchForOneFile', 'TooManyDownloads', 'TooMuchContention', 'ShuttingDown')
  @Header('cache-control', 'no-store')
  download(
    @PathId('kind', `What the file is about: ${FILE_KINDS.map((kind) => `\`${kind}\``).join(', ')}.`) _kind: string,
    @PathId('id', 'Id of the proposal, lot, transfer, refused request, case or session.') _id: string,
    @Reading() _at: Reading,
    @Listing(CaseFileQuery) _query: CaseFileQuery,
    @Visiting() visit: Visit,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<Buffer | Readable> {
    return this.save(visit, reply);
  }

  private async select(visit: Visit, { takeTurn }: Download): Promise<{ subject: Subject; selection: Selection }> {
    const { isInvolvedIn, isKeptToMembers: _, ...viewer } = visit.viewer;
    const throwNotFound = () => notFound('case file', visit.path);
    const subject = subjectFromPath(visit, await RecordNames.of(visit)) ?? throwNotFound();
    const asking = { by: viewer.person ?? 'case-files', asOf: visit.position };
    const request = { subject, viewer, isInvolved: isInvolvedIn?.(subject.id) ?? false };
    let selection = await this.inquiries.answer(smallCaseFileEntries, request, asking);
    if (selection === 'large') {
      await takeTurn();
      selection = await this.inquiries.answer(caseFileEntries, request, asking);
    }
    const { catalogue, executor } = this;
    return { subject, selection: cutWithdrawnWords(catalogue, executor.folds, subject, selection ?? throwNotFound()) };
  }
}
