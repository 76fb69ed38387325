// The pages for calls for help and pledges.
import type { FeaturePages } from '#web/feature-pages.ts';
import { callForms } from './call.forms.ts';
import { CallPages } from './calls.controller.ts';
import { CallLinkPages } from './link.controller.ts';
import { callTasks } from './tasks.ts';

export const callsForHelpPages: FeaturePages = { routes: [CallPages, CallLinkPages, ...callForms], tasks: callTasks };
