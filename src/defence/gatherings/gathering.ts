// The state of a gathering, and the deciders for planning and running one.
import {
  accept,
  after,
  decider,
  defined,
  ignoreUnknown,
  instantOf,
  msOf,
  refuse,
  type Act,
  type Decision,
  type Fold,
  type Instant,
  type Recorded,
  type Rejection,
  type Viewer,
} from '#kernel';
import type {
  CancelGathering,
  ChangeGathering,
  PlanGathering,
  PostAnnouncement,
  TakeDownAnnouncement,
} from './gathering.commands.ts';
import type { GatheringEvent, Plan, Setting } from './gathering.events.ts';
import { gatheringRejections as rejections, MAX_GATHERING_DURATION, MAX_ANNOUNCEMENTS } from './rejections.ts';
import { settingOf, type Move } from './move.ts';

export interface RecordedMove extends Move {
  readonly position: number;
  readonly at: Instant;
}

/** Undefined for a change that keeps the times and the place. */
export const moveOf = ({
  data,
  position,
  time,
}: Recorded<Extract<GatheringEvent, { type: 'GatheringChanged' }>>): RecordedMove | undefined =>
  data.movedFrom && { from: data.movedFrom, to: settingOf(data), position, at: instantOf(time) };

export type Gathering =
  | { readonly status: 'absent' }
  | {
      readonly status: 'planned' | 'cancelled';
      readonly by: string;
      readonly setting: Setting;
      /** The titles of the programme's cancelled items. */
      readonly cancelled: readonly string[];
      /** Oldest first. */
      readonly moves: readonly RecordedMove[];
      /** The ids of the announcements currently displayed. */
      readonly announcements: readonly string[];
    };

const toPlanState = (plan: Plan) => ({
  setting: settingOf(plan),
  cancelled: plan.programme.filter(({ isCancelled }) => isCancelled).map(({ title }) => title),
});

function evolve(state: Gathering, event: Recorded<GatheringEvent>): Gathering {
  const { type, data, actor } = event;
  if (type === 'GatheringPlanned')
    return { status: 'planned', by: actor, ...toPlanState(data), moves: [], announcements: [] };
  if (state.status === 'absent') return state;
  switch (type) {
    case 'GatheringChanged':
      return { ...state, ...toPlanState(data), moves: state.moves.concat(moveOf(event) ?? []) };
    case 'GatheringCancelled':
      return { ...state, status: 'cancelled' };
    case 'AnnouncementPosted':
      return { ...state, announcements: [...state.announcements, data.announcement] };
    case 'AnnouncementTakenDown':
      return { ...state, announcements: state.announcements.filter((id) => id !== data.announcement) };
    default:
      return ignoreUnknown(state, type);
  }
}

export const gatheringFold: Fold<GatheringEvent, Gathering> = {
  name: 'gathering',
  initial: { status: 'absent' },
  evolve,
};

/** The organisers of a gathering or a call for help: the member who set it up, and all stewards and keepers. */
export const isOrganiser = ({ member, person, roles }: Viewer, { by }: { readonly by: string }): boolean =>
  member && (person === by || roles.includes('steward') || roles.includes('keeper'));

interface OrganiserContext extends Act {
  readonly viewer: Viewer;
}

interface PlanningContext extends OrganiserContext {
  /** Whether the command's `site` is a known facility or place. Also true if the command names no site. */
  readonly isSiteKnown: boolean;
}

export function whyCannotOrganise(state: Gathering, viewer: Viewer, now: Instant): Rejection | undefined {
  if (state.status === 'absent') return rejections.NoSuchGathering();
  if (!isOrganiser(viewer, state)) return rejections.NotAnOrganiser();
  return state.status === 'planned' && now < state.setting.endsAt ? undefined : rejections.GatheringOver();
}

function decideIfOrganiser(
  state: Gathering,
  { viewer, now }: OrganiserContext,
  decide: (announcements: readonly string[]) => Decision<GatheringEvent>,
): Decision<GatheringEvent> {
  const obstacle = whyCannotOrganise(state, viewer, now);
  return obstacle ? refuse(obstacle) : decide(state.status === 'absent' ? [] : state.announcements);
}

const toUtc = (at: string): Instant => instantOf(msOf(at));

/** An item stays cancelled unless the command says otherwise, so that no edit brings it back by accident. */
function toPlan(command: PlanGathering, cancelled: readonly string[] = []): Plan {
  const { title, description, where, site, startsAt, endsAt, programme = [] } = command;
  const items = programme.map((item) => ({
    title: item.title,
    startsAt: toUtc(item.startsAt),
    ...defined({ endsAt: item.endsAt && toUtc(item.endsAt), where: item.where }),
    ...((item.isCancelled ?? cancelled.includes(item.title)) && { isCancelled: true as const }),
  }));
  return {
    title,
    where,
    ...defined({ description, site }),
    startsAt: toUtc(startsAt),
    endsAt: toUtc(endsAt),
    programme: items.toSorted((a, b) => msOf(a.startsAt) - msOf(b.startsAt)),
  };
}

function checkPlan(
  { startsAt, endsAt, programme }: Plan,
  { isSiteKnown, now }: PlanningContext,
): Rejection | undefined {
  if (endsAt <= startsAt || endsAt <= now) return rejections.GatheringEndsTooEarly();
  if (endsAt > after(startsAt, MAX_GATHERING_DURATION)) return rejections.GatheringTooLong();
  const outside = programme.find(
    ({ startsAt: from, endsAt: to = endsAt }) => from < startsAt || to <= from || to > endsAt,
  );
  if (outside) return rejections.ItemOutsideGathering({ item: outside.title });
  return isSiteKnown ? undefined : rejections.NoSuchGatheringSite();
}

export const planGatheringDecider = decider<GatheringEvent, Gathering>()({
  ...gatheringFold,
  decide: {
    PlanGathering(command: PlanGathering, _, context: PlanningContext): Decision<GatheringEvent> {
      const plan = toPlan(command);
      const fault = context.viewer.member ? checkPlan(plan, context) : rejections.MayNotPlanGathering();
      return fault
        ? refuse(fault)
        : accept({ type: 'GatheringPlanned', data: { gathering: context.newId(), ...plan } });
    },

    ChangeGathering: (command: ChangeGathering, state, context: PlanningContext) =>
      decideIfOrganiser(state, context, () => {
        const { gathering } = command;
        const plan = toPlan(command, state.status === 'absent' ? [] : state.cancelled);
        const fault = checkPlan(plan, context);
        if (fault) return refuse(fault);
        const from = state.status === 'absent' ? plan : state.setting;
        const hasMoved = from.startsAt !== plan.startsAt || from.endsAt !== plan.endsAt || from.where !== plan.where;
        return accept({ type: 'GatheringChanged', data: { gathering, ...plan, ...(hasMoved && { movedFrom: from }) } });
      }),
  },
});

export const organiseGatheringDecider = decider<GatheringEvent, Gathering>()({
  ...gatheringFold,
  decide: {
    CancelGathering: ({ gathering, reason }: CancelGathering, state, context: OrganiserContext) =>
      decideIfOrganiser(state, context, () => accept({ type: 'GatheringCancelled', data: { gathering, reason } })),

    PostAnnouncement: ({ gathering, text }: PostAnnouncement, state, context: OrganiserContext) =>
      decideIfOrganiser(state, context, (up) =>
        up.length < MAX_ANNOUNCEMENTS
          ? accept({ type: 'AnnouncementPosted', data: { gathering, announcement: context.newId(), text } })
          : refuse(rejections.TooManyAnnouncements()),
      ),

    TakeDownAnnouncement: ({ gathering, announcement }: TakeDownAnnouncement, state, context: OrganiserContext) =>
      decideIfOrganiser(state, context, (up) =>
        up.includes(announcement)
          ? accept({ type: 'AnnouncementTakenDown', data: { gathering, announcement } })
          : refuse(rejections.NoSuchAnnouncement()),
      ),
  },
});
