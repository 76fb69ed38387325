// The names and pages of the things that events refer to by id, as far as the reader may see them.
import { findStoryDraft, readStories, storiesView } from '#chronicle/stories';
import { documentariesView } from '#chronicle/documentaries';
import { containerById, containersView, materialCustodyView, maySeePlace } from '#custody';
import { callsView } from '#defence/calls-for-help';
import { defenceLogView, findSabotageReport } from '#defence/defence-log';
import { gatheringsView } from '#defence/gatherings';
import { incidentById, incidentsView, wholeIncidentOf } from '#defence/incidents';
import { incidentTitle } from '#web/pages/defence/incidents/subject.ts';
import { mandatesView, pollsView, sessionsView } from '#governance';
import { maySee, seesDecision } from '#kernel';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import type { Visit } from '#web/visit.ts';
import { formatNonBreakingLotNumber } from '#web/pages/custody/lots/naming.ts';
import { reportTitle } from '#web/pages/defence/sabotage/report.ts';

export interface Thing {
  readonly name: string;
  /** Left out if the thing has no page that shows it at this moment. */
  readonly path?: string;
  /** The log position from which its page exists, if the log can mention it earlier than that. */
  readonly since?: number;
}

type FindThing = (id: string) => Thing | undefined;

const thingAt = (path: string, name: string | undefined | false): Thing | undefined =>
  name ? { name, path } : undefined;

/** Each key is the property under which events carry the thing's id. */
export async function loadThings(visit: Visit) {
  const { viewer } = visit;
  const [calls, containers, custody, defence, documentaries, gatherings, incidents, mandates, sessions, stories] =
    await Promise.all([
      visit.read(callsView),
      visit.read(containersView),
      visit.read(materialCustodyView),
      visit.read(defenceLogView),
      visit.read(documentariesView),
      visit.read(gatheringsView),
      visit.read(incidentsView),
      visit.read(mandatesView),
      visit.read(sessionsView),
      visit.read(storiesView),
    ]);
  const publishedStories = await readStories(visit);
  const { poll } = await visit.read(pollsView);
  return {
    barrier: (id) => thingAt(`/barriers/${id}`, mandates.barrier.get(id)?.title),
    call: (id) => thingAt(`/calls-for-help/${id}`, maySee(viewer, ['community']) && calls.call.get(id)?.title),
    documentary: (id) => thingAt(`/documentaries/${id}`, documentaries.documentary.get(id)?.title),
    gathering: (id) => thingAt(`/gatherings/${id}`, gatherings.gathering.get(id)?.title),
    poll: (id) => thingAt(`/polls/${id}`, maySee(viewer, ['community']) && poll.get(id)?.question),
    session: (id) => thingAt(`/sessions/${id}`, seesDecision(viewer, id) && sessions.session.get(id)?.title),
    agreement(id) {
      const row = sessions.agreement.get(id);
      return thingAt(
        `/agreements/${id}`,
        row && seesDecision(viewer, row.session, id) && shortenToExcerpt(row.text, 70),
      );
    },
    container(id) {
      const row = containerById(containers, viewer, id);
      return thingAt(`/containers/${id}`, row && (row.name || formatNonBreakingLotNumber(id)));
    },
    incident(id) {
      const row = incidentById(incidents, viewer, id);
      return thingAt(`/incidents/${id}`, row && incidentTitle(visit, wholeIncidentOf(incidents, row)));
    },
    place(id) {
      const row = custody.place.get(id);
      return thingAt(`/places/${id}`, row && maySeePlace(viewer, row) && row.name);
    },
    sabotage(id) {
      const row = findSabotageReport(defence, viewer, visit, id, { limit: 1 });
      return thingAt(`/sabotage/${id}`, row && reportTitle(visit, row));
    },
    story(id) {
      const published = publishedStories.get(id);
      if (published) return { name: published.title, path: `/stories/${id}`, since: published.since };
      const withdrawn = maySee(viewer, ['community']) && publishedStories.findWithdrawal(id);
      if (withdrawn) return thingAt(`/stories/${id}`, withdrawn.title);
      const draft = findStoryDraft(stories, viewer, id);
      return draft && { name: draft.title };
    },
  } satisfies Record<string, FindThing>;
}

export type Things = Readonly<Record<keyof Awaited<ReturnType<typeof loadThings>>, FindThing>>;
