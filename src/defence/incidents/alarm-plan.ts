// Events for alarm plans, one per place or facility, and for the public emergency number.
import { describeEvents, ignoreUnknown, type Event, type Fold } from '#kernel';
import type { Encrypted } from '#runtime';

/** The stream of a site's alarm plan. `site` is the id of a place or a facility. */
export const planStream = (site: string): string => `plan-${site}`;

export const EMERGENCY_NUMBER_STREAM = 'emergency-number';

/** The roles that can change alarm plans and the emergency number. */
export const ALARM_PLAN_ROLES = ['keeper', 'steward'] as const;

export interface AlarmPlan {
  readonly site: string;
  readonly contacts: readonly string[];
  readonly firstStep?: string;
  /** The name of the person or service to call in an emergency. */
  readonly call?: Encrypted;
  readonly phone?: Encrypted;
}

export type PlanEvent =
  /** Replaces the site's earlier alarm plan, if it had one. */
  | Event<'AlarmPlanSaved', AlarmPlan & { readonly by: string }>
  | Event<'EmergencyNumberSet', { readonly number: string }>;

export const planEvents = describeEvents<PlanEvent>({
  AlarmPlanSaved: { wire: 'incidents.alarm-plan-saved.v1', visibility: 'community' },
  EmergencyNumberSet: { wire: 'incidents.emergency-number-set.v1', visibility: 'public' },
});

/** Saving an empty plan removes it. A facility then falls back to the plan of the place where it is located. */
export const isEmptyPlan = ({ contacts, firstStep, call, phone }: AlarmPlan): boolean =>
  contacts.length === 0 && [firstStep, call, phone].every((text) => text === undefined);

export const planFold: Fold<PlanEvent, AlarmPlan | null> = {
  name: 'plan',
  initial: null,
  evolve(plan, { type, data }) {
    if (type === 'AlarmPlanSaved') return isEmptyPlan(data) ? null : data;
    return type === 'EmergencyNumberSet' ? plan : ignoreUnknown(plan, type);
  },
};

export const emergencyNumberFold: Fold<PlanEvent, string | null> = {
  name: 'emergency-number',
  initial: null,
  evolve(number, { type, data }) {
    if (type === 'EmergencyNumberSet') return data.number;
    return type === 'AlarmPlanSaved' ? number : ignoreUnknown(number, type);
  },
};
