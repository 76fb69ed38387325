// Deciders for saving alarm plans and setting the emergency number. Only keepers and stewards may do either.
import { holdsRole, type Membership } from '#community';
import { accept, decider, defined, refuse, type Act } from '#kernel';
import type { SaveAlarmPlan, SetEmergencyNumber } from './incident.commands.ts';
import { planFold, ALARM_PLAN_ROLES, type AlarmPlan, type PlanEvent } from './alarm-plan.ts';
import { incidentRejections } from './rejections.ts';

type MemberContext = Act & { readonly membership: Membership };

const mayEditAlarmPlans = ({ membership }: MemberContext): boolean =>
  ALARM_PLAN_ROLES.some((role) => holdsRole(membership, role));

export const alarmPlanDecider = decider<PlanEvent, AlarmPlan | null>()({
  ...planFold,
  decide: {
    SaveAlarmPlan(
      { site, contacts = [], firstStep, call, phone }: SaveAlarmPlan,
      _: AlarmPlan | null,
      act: MemberContext & { readonly isSite: boolean; readonly strangers: readonly string[] },
    ) {
      if (!mayEditAlarmPlans(act)) return refuse(incidentRejections.MayNotPrepareAlarms());
      if (!act.isSite) return refuse(incidentRejections.NoSuchSite());
      if (act.strangers.length > 0) return refuse(incidentRejections.ContactNotAMember({ persons: act.strangers }));
      const plan = { site, contacts, ...defined({ firstStep, call, phone }) };
      return accept({ type: 'AlarmPlanSaved', data: { ...plan, by: act.actor } });
    },
  },
});

export const emergencyNumberDecider = decider<PlanEvent, AlarmPlan | null>()({
  ...planFold,
  decide: {
    SetEmergencyNumber({ number }: SetEmergencyNumber, _: AlarmPlan | null, act: MemberContext) {
      if (!mayEditAlarmPlans(act)) return refuse(incidentRejections.MayNotPrepareAlarms());
      return accept({ type: 'EmergencyNumberSet', data: { number: number.trim() } });
    },
  },
});
