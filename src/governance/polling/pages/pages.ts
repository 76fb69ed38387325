// Registers the pages for paper votes, mistakes in the roll, and trustees.
import type { FeaturePages } from '#web/feature-pages.ts';
import { BatchPages } from './papers/count.controller.ts';
import { closeCanvassForm, newStationForm, officersForm } from './papers/station.forms.ts';
import { StationPages } from './papers/stations.controller.ts';
import { findingForm, objectionForm, openRollForm } from './roll/objection.forms.tsx';
import { RollPages } from './roll/roll.controller.ts';
import { pollingTasks } from './tasks.ts';
import { TrusteePages } from '../../privacy/pages/keys.controller.ts';

export const pollingPages: FeaturePages = {
  routes: [
    StationPages,
    BatchPages,
    newStationForm,
    officersForm,
    closeCanvassForm,
    RollPages,
    openRollForm,
    objectionForm,
    findingForm,
    TrusteePages,
  ],
  tasks: pollingTasks,
};
