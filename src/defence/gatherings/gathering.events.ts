// The events of a gathering. They are public, like its programme.
import { reword, trackWords, type Keep } from '#community';
import { defined, describeEvents, type Event, type Instant, type LoadNow, type Placed } from '#kernel';

export const gatheringStream = (id: string): string => `gathering-${id}`;

export interface ProgrammeItem {
  readonly title: string;
  readonly startsAt: Instant;
  /** If omitted, the item lasts until the next one starts. */
  readonly endsAt?: Instant;
  readonly where?: string;
  /** A cancelled item stays in the programme, so that nobody looks for it. */
  readonly isCancelled?: true;
}

export interface Plan {
  readonly title: string;
  readonly description?: string;
  readonly where: string;
  /**
   * The id of the facility or place whose material flows are reported after the gathering. If omitted, the report
   * covers the whole community.
   */
  readonly site?: string;
  readonly startsAt: Instant;
  readonly endsAt: Instant;
  /** Sorted by start time. */
  readonly programme: readonly ProgrammeItem[];
}

export type Setting = Pick<Plan, 'startsAt' | 'endsAt' | 'where'>;

interface OfGathering {
  readonly gathering: string;
}

export type GatheringEvent =
  | Event<'GatheringPlanned', OfGathering & Plan>
  | Event<
      'GatheringChanged',
      OfGathering &
        Plan & {
          /** Its times and place before, if they have changed. Its open calls for help then follow it. */
          readonly movedFrom?: Setting;
        }
    >
  | Event<'GatheringCancelled', OfGathering & { readonly reason: string }>
  | Event<'AnnouncementPosted', OfGathering & { readonly announcement: string; readonly text: string }>
  | Event<'AnnouncementTakenDown', OfGathering & { readonly announcement: string }>;

/** The words of its place and its programme. */
export const listWords = ({ where, programme }: Pick<Plan, 'where' | 'programme'>) => [
  where,
  ...programme.flatMap((item) => [item.title, item.where]),
];

const keepGatheringWords = trackWords<GatheringEvent>({
  name: 'gathering-words',
  evolve(state, { type, data, position }) {
    if (type === 'AnnouncementTakenDown') return reword(state, position, data.announcement, []);
    if (type === 'GatheringChanged') {
      return reword(state, position, data.gathering, [data.title, data.description, ...listWords(data)]);
    }
    return state;
  },
});

export const keepProgramme = (programme: readonly ProgrammeItem[], keep: Keep): ProgrammeItem[] =>
  programme.map((item) => ({
    ...item,
    title: keep(item.title),
    ...defined({ where: item.where && keep(item.where) }),
  }));

function withoutWithdrawn(
  { data, position }: Placed<OfGathering & Plan & { readonly movedFrom?: Setting }>,
  load: LoadNow,
) {
  const { gathering, title, description, where, programme, movedFrom } = data;
  const keep = keepGatheringWords(load, gatheringStream(gathering), gathering, position);
  const keepEarlier = keepGatheringWords(load, gatheringStream(gathering), gathering, position - 1);
  return {
    title: keep(title),
    ...defined({ description: description && keep(description) }),
    where: keep(where),
    programme: keepProgramme(programme, keep),
    ...(movedFrom && { movedFrom: { ...movedFrom, where: keepEarlier(movedFrom.where) } }),
  };
}

export const gatheringEvents = describeEvents<GatheringEvent>({
  GatheringPlanned: { wire: 'gatherings.gathering-planned.v1', visibility: 'public', withoutWithdrawn },
  GatheringChanged: { wire: 'gatherings.gathering-changed.v1', visibility: 'public', withoutWithdrawn },
  GatheringCancelled: { wire: 'gatherings.gathering-cancelled.v1', visibility: 'public' },
  AnnouncementPosted: {
    wire: 'gatherings.announcement-posted.v1',
    visibility: 'public',
    withoutWithdrawn: ({ data: { gathering, announcement, text }, position }, load) => ({
      text: keepGatheringWords(load, gatheringStream(gathering), announcement, position)(text),
    }),
  },
  AnnouncementTakenDown: { wire: 'gatherings.announcement-taken-down.v1', visibility: 'public' },
});
