// The defence area's part of `WebModule`: its pages and forms, and the providers that only they inject.
import { callForms } from './calls-for-help/call.forms.ts';
import { CallPages } from './calls-for-help/calls.controller.ts';
import { CallLinkPages } from './calls-for-help/link.controller.ts';
import { DefenceOverviewPages } from './defence-log/overview.controller.ts';
import { RefusalPages } from './defence-log/refusals.controller.ts';
import { gatheringForms } from './gatherings/gathering.forms.ts';
import { GatheringPages } from './gatherings/gatherings.controller.ts';
import { AlarmFacts } from './incidents/alarm-facts.ts';
import { AlarmPages } from './incidents/alarm.controller.ts';
import { IncidentScreen } from './incidents/incident-screen.ts';
import {
  closureForm,
  falseAlarmForm,
  correctionForms,
  findingForms,
  noteWithdrawalForm,
  planForm,
  emergencyNumberForm,
} from './incidents/incident.forms.ts';
import { DevicePages } from './incidents/devices.controller.ts';
import { IncidentPages } from './incidents/incidents.controller.ts';
import { LocationPages } from './incidents/location.controller.ts';
import { TheftPages, theftLinkForms } from './incidents/theft.controller.ts';
import { NetworkPages } from './network/network.controller.ts';
import { responseForms } from './response/response.forms.ts';
import { SabotageListPages } from './sabotage/list.controller.ts';
import { ReportSabotagePages } from './sabotage/report-sabotage.controller.ts';
import { SabotageReportPages } from './sabotage/report.controller.ts';
import { reportForms } from './sabotage/report.forms.ts';
import { reportForm, withdrawalForm } from './siphoning/report.forms.ts';
import { SiphoningPages } from './siphoning/siphoning.controller.ts';

export const defencePages = {
  controllers: [
    CallPages,
    CallLinkPages,
    ...callForms,
    DefenceOverviewPages,
    RefusalPages,
    GatheringPages,
    ...gatheringForms,
    AlarmPages,
    DevicePages,
    IncidentPages,
    LocationPages,
    TheftPages,
    ...theftLinkForms,
    closureForm,
    falseAlarmForm,
    ...correctionForms,
    ...findingForms,
    noteWithdrawalForm,
    planForm,
    emergencyNumberForm,
    NetworkPages,
    ...responseForms,
    SabotageListPages,
    ReportSabotagePages,
    SabotageReportPages,
    ...reportForms,
    reportForm,
    withdrawalForm,
    SiphoningPages,
  ],
  providers: [AlarmFacts, IncidentScreen],
};
