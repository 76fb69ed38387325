// The form moves a gathering's programme with it, and says what else will move. The API's times are absolute.
import { msOf } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { ChangeGathering, type PlannedItem } from '#defence/gatherings/gathering.commands.ts';
import { shiftedBy, shiftOf, unsettlesHelpers, type GatheringDetails } from '#defence/gatherings';
import { formatGatheringTimes } from './list.page.tsx';

export interface Movable extends GatheringDetails {
  readonly hasOpenCall: boolean;
  /** How many pledges are still expected. */
  readonly pledges: number;
}

/** The form has no seconds, so a time that was left alone may come back without them. */
const isSameMinute = (a: string, b: string): boolean => a.slice(0, 16) === b.slice(0, 16);

/** Whoever changes only the start, to after the old end, means to keep the length. */
function findEnd({ startsAt, endsAt }: ChangeGathering, before: GatheringDetails): string {
  const isLeftBehind = isSameMinute(endsAt, before.endsAt) && endsAt <= startsAt;
  return isLeftBehind ? shiftedBy(startsAt, msOf(before.endsAt) - msOf(before.startsAt)) : endsAt;
}

/** Moves the times that the organiser has left as they were. */
export function withProgrammeMoved(filled: ChangeGathering, before: GatheringDetails): ChangeGathering {
  const endsAt = findEnd(filled, before);
  const shift = shiftOf({ from: before, to: { ...filled, endsAt } });
  const move = (at: string, old: string | null | undefined) =>
    old && isSameMinute(old, at) ? shiftedBy(at, shift) : at;
  function moveItem(item: PlannedItem, row: number): PlannedItem {
    const namesakes = before.programme.filter(({ title }) => title === item.title);
    const old =
      namesakes.find(({ startsAt }) => isSameMinute(startsAt, item.startsAt)) ?? namesakes[0] ?? before.programme[row];
    return {
      ...item,
      startsAt: move(item.startsAt, old?.startsAt),
      ...(item.endsAt && { endsAt: move(item.endsAt, old?.endsAt) }),
    };
  }
  return Object.assign(new ChangeGathering(), filled, { endsAt, programme: filled.programme?.map(moveItem) ?? [] });
}

/** Undefined if nothing but the gathering itself changes. */
export function describeMove(filled: ChangeGathering, before: Movable, visit: Visit): string[] | undefined {
  const { moving } = visit.words.gatherings;
  const moved = withProgrammeMoved(filled, before);
  const items = (moved.programme ?? []).filter(
    ({ startsAt }, index) => startsAt !== filled.programme?.[index]?.startsAt,
  );
  const [first] = items.toSorted((a, b) => a.startsAt.localeCompare(b.startsAt));
  const isUnsettling = unsettlesHelpers({ from: before, to: moved });
  const effects = [
    first && moving.programme({ count: items.length, title: first.title, when: visit.say.moment(first.startsAt) }),
    isUnsettling && before.hasOpenCall && moving.call,
    isUnsettling && before.pledges > 0 && moving.helpers({ count: before.pledges }),
  ].flatMap((text) => text || []);
  if (effects.length === 0 && moved.endsAt === filled.endsAt) return undefined;
  return [
    moving.to({
      when: formatGatheringTimes(visit, { ...before, startsAt: moved.startsAt, endsAt: moved.endsAt }),
      where: moved.where,
    }),
    ...effects,
    ...(first || moved.endsAt !== filled.endsAt ? [moving.below] : []),
  ];
}
