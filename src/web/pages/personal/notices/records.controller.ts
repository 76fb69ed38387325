// Serves two lists: notices that were not delivered, and who has read restricted information.
import { Controller } from '@nestjs/common';
import { COMMON_MATTERS, listDisclosures, disclosuresView } from '#community';
import { Disclosures } from '#community/people/disclosures.service.ts';
import { edgeRejections, Post, SeeOther, type Html } from '#http';
import { listRecordedNotices, noticesView } from '#personal/notices';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { DisclosuresPage, UndeliveredNoticesPage } from './records.page.tsx';
import { isKnownReader, redirectPathForUnknownReader } from '#web/pages/community/people/way-in.ts';

const readPagingOptions = ({ query: { cursor } }: Visit) => ({ limit: 15, ...(cursor ? { after: cursor } : {}) });

@Controller()
export class RecordPages {
  constructor(
    private readonly pages: Pages,
    private readonly disclosures: Disclosures,
    private readonly post: Post,
  ) {}

  @Page('notices')
  async unreached(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (!isKnownReader(visit)) return new SeeOther(redirectPathForUnknownReader(visit));
    const { viewer, words } = visit;
    const roles = ['steward', 'auditor'] as const;
    if (!roles.some((role) => viewer.roles.includes(role))) throw edgeRejections.RoleRequired({ roles });
    // Without a mail server, a notice counts as served once it is written to a file, although nobody has received it.
    // So list those notices too.
    const state = this.post.means === 'file' ? {} : ({ state: 'failed' } as const);
    const { rows: all, next } = listRecordedNotices(await visit.read(noticesView), {
      ...readPagingOptions(visit),
      ...state,
    });
    const rows = all.filter((row) => row.state === 'failed' || row.by === 'file');
    const persons = rows.map(({ person }) => person);
    await this.disclosures.record(viewer, 'notice', persons);
    const main = UndeliveredNoticesPage({ visit, rows, next });
    return this.pages.show(visit, { title: words.membership.unreached.title, tab: 'members', main });
  }

  @Page('disclosures')
  async disclosed(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (!isKnownReader(visit)) return new SeeOther(redirectPathForUnknownReader(visit));
    const { viewer, query, words } = visit;
    if (viewer.roles.includes('auditor')) await this.disclosures.record(viewer, 'disclosures');
    const matter = COMMON_MATTERS.find((one) => one === query['matter']);
    const asked = { ...readPagingOptions(visit), ...(matter && { matter }) };
    const { rows, next } = listDisclosures(await visit.read(disclosuresView), viewer, asked);
    const main = DisclosuresPage({ visit, rows, next, matter });
    return this.pages.show(visit, { title: words.membership.disclosures.title, main });
  }
}
