// Routes for sharing a protocol with other communities, and for turning their protocols into our drafts.
import { Controller, Get, HttpCode, Post, Res } from '@nestjs/common';
import { IsIn } from 'class-validator';
import type { FastifyReply } from 'fastify';
import { PUBLIC, readCommunitySeenBy } from '#community';
import { materialCustodyView } from '#custody';
import { defenceLogView } from '#defence/defence-log';
import { protocolStatusView, textsView } from '#governance';
import {
  answer,
  Answers,
  Command,
  Describes,
  ForLinkedPersons,
  Listing,
  notFound,
  PathId,
  Public,
  PublicUrl,
  Reading,
  Rejects,
  Views,
  Viewing,
} from '#http';
import { LANGUAGES, type Language } from '#messages';
import { Doc, Optional } from '#validation';
import type { Viewer } from '#kernel';
import { MatchProtocol, StatedProtocolFile } from './adoption.commands.ts';
import { matchedAnswer, sharedProtocolAnswer } from './adoption.schemas.ts';
import { applyMatches } from './matching.ts';
import { listModelProtocols } from './models.ts';
import { buildProtocolFile } from './protocol-file.ts';

class ModelListing {
  @Doc('The language of the titles and reasons. Default: `en`.')
  @Optional()
  @IsIn(LANGUAGES)
  readonly language?: Language;
}

@Controller()
export class AdoptionController {
  constructor(
    private readonly views: Views,
    private readonly site: PublicUrl,
  ) {}

  @Get('protocols/:protocol/file')
  @Public()
  @Describes(
    'Export a protocol as a file for other communities',
    'Its latest text, even if that is no longer in force. Everybody gets the same file, and it never names a facility.',
  )
  @Answers('SharedProtocol', sharedProtocolAnswer)
  async file(
    @PathId('protocol') protocol: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
    @Res({ passthrough: true }) reply: FastifyReply,
  ) {
    const { position, tables: texts } = await this.views.read(textsView, at);
    const then = { asOf: position };
    const [{ tables: people }, { tables: governance }, { tables: custody }, { tables: defence }] = await Promise.all([
      readCommunitySeenBy(this.views, PUBLIC, then),
      this.views.read(protocolStatusView, then),
      this.views.read(materialCustodyView, then),
      this.views.read(defenceLogView, then),
    ]);
    const tables = { people, governance, texts, custody, defence };
    const file = buildProtocolFile(tables, viewer, protocol, this.site.url) ?? notFound('protocol', protocol);
    void reply.header('content-disposition', `attachment; filename="${protocol}.protocol.json"`);
    // Setting a media type makes browsers download the file instead of getting an HTML page.
    return answer(position, `${JSON.stringify(file, undefined, 2)}\n`, 'application/json; charset=utf-8');
  }

  @Get('adoption/models')
  @Public()
  @Describes(
    'List model protocols for new communities',
    'Each is a protocol file that you can adopt without matching any materials or parties.',
  )
  @Answers(StatedProtocolFile, 'list')
  models(@Listing(ModelListing) { language = 'en' }: ModelListing) {
    return listModelProtocols(language);
  }

  @Post('adoption/matches')
  @HttpCode(200)
  @ForLinkedPersons()
  @Describes(
    'Turn another community’s protocol into a draft',
    'Replaces their materials and parties with yours, and lists what was left out. Nothing is saved: send the ' +
      'draft to `POST /proposals`, then preview it and put it to the vote like any other.',
  )
  @Answers('ProtocolMatch', matchedAnswer)
  @Rejects('MatchMissing', 'PartyMatchedTwice', 'NothingLeftToAdopt')
  match(@Command(MatchProtocol) command: MatchProtocol) {
    return applyMatches(command.file, command);
  }
}
