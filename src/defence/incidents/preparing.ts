// Deciders for saving alarm plans and setting the emergency number. Only keepers and stewards may do either.
import { holdsRole, type Membership } from '#community';
import { accept, decider, defined, refuse, type Act } from '#kernel';
import type { SaveAlarmPlan, SetEmergencyNumber } from './incident.commands.ts';
import { planFold, PREPARERS, type Plan, type PlanEvent } from './plan.ts';
import { incidentRejections } from './rejections.ts';

type Acting = Act & { readonly membership: Membership };

const mayPrepare = ({ membership }: Acting): boolean => PREPARERS.some((role) => holdsRole(membership, role));

export const planning = decider<PlanEvent, Plan | null>()({
  ...planFold,
  decide: {
    SaveAlarmPlan(
      { site, contacts = [], firstStep, call, phone }: SaveAlarmPlan,
      _: Plan | null,
      act: Acting & { readonly isSite: boolean; readonly strangers: readonly string[] },
    ) {
      if (!mayPrepare(act)) return refuse(incidentRejections.MayNotPrepareAlarms());
      if (!act.isSite) return refuse(incidentRejections.NoSuchSite());
      if (act.strangers.length > 0) return refuse(incidentRejections.ContactNotAMember({ persons: act.strangers }));
      const plan = { site, contacts, ...defined({ firstStep, call, phone }) };
      return accept({ type: 'AlarmPlanSaved', data: { ...plan, by: act.actor } });
    },
  },
});

export const numbering = decider<PlanEvent, Plan | null>()({
  ...planFold,
  decide: {
    SetEmergencyNumber({ number }: SetEmergencyNumber, _: Plan | null, act: Acting) {
      if (!mayPrepare(act)) return refuse(incidentRejections.MayNotPrepareAlarms());
      return accept({ type: 'EmergencyNumberSet', data: { number: number.trim() } });
    },
  },
});
