// The page that lists all of the reader's own statements.
import { Controller } from '@nestjs/common';
import { listOwnStatements } from '#custody/paydays/own-statements.ts';
import { paydaysView } from '#custody/paydays/paydays.view.ts';
import { SeeOther, type Html } from '#http';
import { toPageOptions } from '#runtime';
import { Pages } from '#web/pages.ts';
import { isKnownReader, redirectPathForUnknownReader } from '#web/pages/community/people/way-in.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { OwnStatementsPage } from './own-paydays.tsx';

@Controller('my-page')
export class OwnStatementPages {
  constructor(private readonly pages: Pages) {}

  @Page('statements')
  async list(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (!isKnownReader(visit)) return new SeeOther(redirectPathForUnknownReader(visit));
    const paging = toPageOptions({ after: visit.query['cursor'] });
    const page = listOwnStatements(await visit.read(paydaysView), visit.viewer.person, paging);
    return this.pages.show(visit, {
      title: visit.words.custody.paydays.mine,
      main: OwnStatementsPage({ visit, page }),
    });
  }
}
