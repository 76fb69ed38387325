// The pages for cases about a handover, a lot or a refusal.
import type { FeaturePages } from '#web/feature-pages.ts';
import { CasePages, withdrawalForm } from './cases.controller.ts';
import { caseTasks } from './tasks.ts';

export const casesPages: FeaturePages = { routes: [CasePages, withdrawalForm], tasks: caseTasks };
