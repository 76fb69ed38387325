// Registers the pages for disputing a vote.
import type { FeaturePages } from '#web/feature-pages.ts';
import { DisputePages } from './dispute.controller.ts';
import { correctionForm, disputeForm } from './dispute.forms.tsx';
import { disputeTasks } from './tasks.ts';

export const disputesPages: FeaturePages = { routes: [disputeForm, correctionForm, DisputePages], tasks: disputeTasks };
