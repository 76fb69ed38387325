// Lists what a former member had promised or was drawn for, and fills their seat on an appeal against a suspension.
import {
  drawCandidates,
  type JudgesDraw,
  membership,
  type Membership,
  type MembershipEvent,
  communityRejections,
} from '#community';
import { undertakingSettledEvent } from '#governance';
import { accept, decider, describeEvents, refuse, type Act, type Decision, type Event } from '#kernel';
import type { ListDuties, ReplaceAppealJudges } from './duties.commands.ts';

export const dutiesStream = (person: string): string => `duties-${person}`;

export interface Duties {
  /** The pledges that have not arrived. */
  readonly pledges: readonly { readonly call: string; readonly pledge: string }[];
  /** The open incidents at which they have a task, or to which they are on their way. */
  readonly incidents: readonly string[];
  /** The disputes about material that wait for their opinion. */
  readonly cases: readonly string[];
  /** The members whose appeals wait for their opinion. */
  readonly appeals: readonly string[];
  /** The screen links and read keys that former members hold, if there are any. */
  readonly accessKeys?: readonly string[];
}

export type DutiesEvent = Event<'DutiesListed', Duties & { readonly person: string; readonly endedAt: number }>;

export const dutiesEvents = describeEvents<DutiesEvent>({
  DutiesListed: { wire: 'community.duties-listed.v1', isBookkeeping: true, visibility: () => [] },
});

export const dutiesDecider = decider<DutiesEvent, null>()({
  name: 'duties',
  initial: null,
  evolve: () => null,
  decide: {
    ListDuties: ({ person, endedAt }: ListDuties, _, { duties }: Act & { readonly duties: Duties }) =>
      accept({ type: 'DutiesListed', data: { person, endedAt, ...duties } }),
  },
});

export const appealKey = (person: string): string => `appeal ${person}`;

interface AppealContext extends Act {
  /** Undefined once the appeal is over. */
  readonly draw: JudgesDraw | undefined;
  readonly belongs: (person: string) => boolean;
}

export const appealJudgesDecider = decider<MembershipEvent, Membership>()({
  ...membership,
  decide: {
    /** Repeats the draw without those who have left, unless they gave an opinion. If too few remain, the seat stays empty. */
    ReplaceAppealJudges(
      { person }: ReplaceAppealJudges,
      state,
      { draw, belongs }: AppealContext,
    ): Decision<MembershipEvent> {
      const { judges: seated = [], opinions = [] } = state.suspension?.appeal ?? {};
      const { seed = '', candidates: all = [] } = draw ?? {};
      const candidates = all.filter((one) => belongs(one) || opinions.some(({ judge }) => judge === one));
      const judges = drawCandidates(seed, candidates, seated.length);
      if (judges.length < seated.length || judges.every((one) => seated.includes(one)))
        return refuse(communityRejections.NothingToAppeal(), undertakingSettledEvent(appealKey(person)));
      return accept({ type: 'JudgesDrawn', data: { person, seed, candidates, judges } });
    },
  },
});
