// The community's calendar of deadlines, sessions and gatherings, which anyone can subscribe to.
import { Controller, Get } from '@nestjs/common';
import { readCommunity, communityView, noticeLocaleOf } from '#community';
import { gatheringsView, listGatheringEntries } from '#defence/gatherings';
import {
  listVisibleDeadlines,
  mandateDeadlines,
  mandatesView,
  protocolStatusView,
  sessionDeadlines,
  sessionsView,
  termDeadlines,
  toCalendarEntries,
} from '#governance';
import type { Viewer } from '#kernel';
import {
  answer,
  Answers,
  CALENDAR,
  renderCalendar,
  Describes,
  LogReader,
  notFound,
  Public,
  PublicUrl,
  Reading,
  createPositionTimeLookup,
  Viewing,
  Views,
} from '#http';

@Controller('calendar')
export class CalendarController {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly site: PublicUrl,
  ) {}

  @Get()
  @Public()
  @Describes(
    'Get the public calendar of sessions and deadlines',
    'Public dates in iCalendar format: sessions and gatherings, when votes open and close, and when protocols, ' +
      'barriers and rallies end. Your personal calendar is at `/my-page/calendar`.',
  )
  @Answers({ type: 'string' }, 'one', { mediaType: 'text/calendar' })
  async calendar(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position: asOf, tables } = await this.views.read(communityView, at);
    const community = readCommunity(tables) ?? notFound('community', 'self');
    const same = { ...at, asOf, waitFor: asOf };
    const [governance, sessions, mandates, gatherings] = await Promise.all([
      this.views.read(protocolStatusView, same),
      this.views.read(sessionsView, same),
      this.views.read(mandatesView, same),
      this.views.read(gatheringsView, same),
    ]);
    const entries = toCalendarEntries(
      [
        ...listVisibleDeadlines(governance.tables, viewer),
        ...sessionDeadlines(sessions.tables, viewer, community.timeZone),
        ...mandateDeadlines(mandates.tables, viewer),
        ...termDeadlines(tables, viewer),
      ],
      community,
      this.site.url,
    );
    return answer(
      asOf,
      await renderCalendar({
        ...community,
        language: noticeLocaleOf(community.language),
        entries: [...entries, ...listGatheringEntries(gatherings.tables, community.community, this.site.url)],
        timeOf: createPositionTimeLookup(this.log),
      }),
      CALENDAR,
    );
  }
}
