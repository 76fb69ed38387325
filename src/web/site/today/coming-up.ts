// What is coming: meetings, gatherings and deadlines, soonest first.
import { gatheringsView, listUpcomingGatherings } from '#defence/gatherings';
import {
  mandatesView,
  proposalsUnderWay,
  protocolStatusView,
  upcomingExpiries,
  type AwaitedSession,
} from '#governance';
import { deadlinePathOf, listUpcomingDeadlines } from '#personal/my-page';
import { describeDeadline } from '#web/pages/personal/my-page/deadline.ts';
import type { Visit } from '#web/visit.ts';
import { withoutRepeats, type DatedEntry, type Entry } from './entries.ts';

/** Of meetings, of gatherings and of deadlines. */
const MAX_OF_EACH = 3;

/** `shown` is what the page already has further up. */
export async function listComingUp(
  visit: Visit,
  meetings: readonly AwaitedSession[],
  shown: readonly Pick<Entry, 'subject'>[],
): Promise<DatedEntry[]> {
  const { viewer, now, say, words } = visit;
  const [governance, mandates, gatherings] = await Promise.all([
    visit.read(protocolStatusView),
    visit.read(mandatesView),
    visit.read(gatheringsView),
  ]);
  const eventAt = (href: string, at: string, title: string, where: string): DatedEntry => ({
    subject: href,
    href,
    at,
    title,
    detail: `${say.moment(at)} · ${where}`,
  });
  const subjects = new Set(shown.map(({ subject }) => subject));
  const sources = {
    underWay: proposalsUnderWay(governance, viewer),
    endings: upcomingExpiries(governance, mandates, viewer, now),
    materials: (code: string) => code,
  };
  const deadlines = listUpcomingDeadlines(sources, now, MAX_OF_EACH + subjects.size)
    .filter((deadline) => !subjects.has(deadlinePathOf(deadline)))
    .slice(0, MAX_OF_EACH)
    .map((deadline): DatedEntry => {
      const href = deadlinePathOf(deadline);
      const { what, when } = describeDeadline(visit, deadline);
      return { subject: href, href, at: deadline.at, title: what, detail: when };
    });
  const all = [
    ...meetings
      .slice(0, MAX_OF_EACH)
      .map(({ session, beginsAt, title, place }) => eventAt(`/sessions/${session}`, beginsAt, title, place)),
    ...listUpcomingGatherings(gatherings, now)
      .slice(0, MAX_OF_EACH)
      .map(({ key, startsAt, title, where, state }) =>
        eventAt(`/gatherings/${key}`, startsAt, title, state === 'cancelled' ? words.gatherings.states[state] : where),
      ),
    ...deadlines,
  ];
  return withoutRepeats(all, shown).toSorted((a, b) => a.at.localeCompare(b.at));
}
