// Registers the defence pages and the tasks for corroborating sabotage.
import { tasksFrom, type FeaturePages } from '#web/feature-pages.ts';
import { DefencePages } from './defence.controller.ts';
import { DeniedOfferPages } from './denied.controller.ts';
import { TellingPages } from '../../sabotage/pages/telling.controller.ts';

export const defencePages: FeaturePages = {
  routes: [TellingPages, DefencePages, DeniedOfferPages],
  tasks: (visit, waiting) =>
    tasksFrom(visit, waiting)('sabotage', 'high', ({ sabotage, facility, corroborations, needed }) => ({
      href: `/sabotage/${sabotage}`,
      title: visit.words.today.waits.sabotage.title(visit.name(facility), needed - corroborations),
    })),
};
