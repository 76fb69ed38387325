// Registers the defence pages and the tasks for corroborating sabotage.
import { taskListMapper, type FeaturePages } from '#web/feature-pages.ts';
import { DefencePages } from './defence.controller.ts';
import { DeniedOfferPages } from './denied.controller.ts';
import { TellingPages } from '../../sabotage/pages/report-sabotage.controller.ts';

export const defencePages: FeaturePages = {
  routes: [TellingPages, DefencePages, DeniedOfferPages],
  tasks: (visit, waiting) =>
    taskListMapper(visit, waiting)('sabotage', 'high', ({ sabotage, facility, corroborations, needed }) => ({
      href: `/sabotage/${sabotage}`,
      title: visit.words.today.waits.sabotage.title(visit.name(facility), needed - corroborations),
    })),
};
