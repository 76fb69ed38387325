// The view of gatherings, with their programmes and current announcements.
import { instantOf, WITHDRAWN, type Instant } from '#kernel';
import { json, redactRows, temporal, view } from '#runtime';
import { keepProgramme, listWords, type GatheringEvent, type Plan, type ProgrammeItem } from './gathering.events.ts';
import { unsettlesHelpers } from './move.ts';

export interface Announcement {
  readonly announcement: string;
  readonly text: string;
  readonly at: Instant;
}

const tables = {
  gathering: temporal({
    title: 'text',
    description: 'text?',
    where: 'text',
    site: 'text?',
    startsAt: 'instant',
    endsAt: 'instant',
    programme: json<readonly ProgrammeItem[]>(),
    by: 'text',
    /** The announcements that are currently displayed, newest first. */
    announcements: json<readonly Announcement[]>(),
    cancelledBecause: 'text?',
  }),
  /** When a gathering was to start before it was last moved. */
  movedFrom: temporal({ startsAt: 'instant' }),
};

const toPlanColumns = ({ title, description, where, site, startsAt, endsAt, programme }: Plan) => ({
  title,
  description: description ?? null,
  where,
  site: site ?? null,
  startsAt,
  endsAt,
  programme,
});

export const gatheringsView = view<GatheringEvent>()({
  name: 'gatherings',
  version: 3,
  tables,
  withoutWithdrawn: (past, present, { person }) => ({
    gathering: redactRows(past.gathering, (row) => {
      if (row.by === person) return row;
      const { title, description, where, programme, announcements } = present.gathering.require(row.key);
      const keep = (text: string) => (listWords({ where, programme }).includes(text) ? text : WITHDRAWN);
      const displayed = new Set(announcements.map(({ announcement }) => announcement));
      return {
        ...row,
        title,
        description,
        where,
        programme: keepProgramme(row.programme, keep),
        announcements: row.announcements.filter(({ announcement }) => displayed.has(announcement)),
      };
    }),
  }),
  project: {
    GatheringPlanned: ({ data, actor }, rows) =>
      rows.gathering.open(data.gathering, {
        ...toPlanColumns(data),
        by: actor,
        announcements: [],
        cancelledBecause: null,
      }),
    GatheringChanged({ data }, rows) {
      const { gathering, movedFrom: from } = data;
      rows.gathering.change(gathering, toPlanColumns(data));
      if (from && unsettlesHelpers({ from, to: data })) rows.movedFrom.put(gathering, { startsAt: from.startsAt });
    },
    GatheringCancelled: ({ data }, rows) =>
      rows.gathering.change(data.gathering, { cancelledBecause: data.reason, announcements: [] }),
    AnnouncementPosted({ data: { gathering, announcement, text }, time }, rows) {
      const announcements = [
        { announcement, text, at: instantOf(time) },
        ...rows.gathering.require(gathering).announcements,
      ];
      rows.gathering.change(gathering, { announcements });
    },
    AnnouncementTakenDown({ data: { gathering, announcement } }, rows) {
      const announcements = rows.gathering
        .require(gathering)
        .announcements.filter((one) => one.announcement !== announcement);
      rows.gathering.change(gathering, { announcements });
    },
  },
});
