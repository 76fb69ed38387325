import type { Registered } from '#runtime';
import { amendmentEvents } from './amendment.ts';
import { amendmentsView } from './amendments.view.ts';
import { commentEvents } from './comment.ts';
import { commentsView } from './comments.view.ts';
import { contributionEvents } from './contributions.ts';
import { sponsoredAdmissionProcess } from './sponsoring.process.ts';
import { sponsorEvents } from './sponsoring.ts';
import { sponsorsView } from './sponsors.view.ts';
import { textsView } from './texts.view.ts';

export const deliberationRegistry: Registered = {
  events: [sponsorEvents, contributionEvents, commentEvents, amendmentEvents],
  views: [textsView, sponsorsView, commentsView, amendmentsView],
  processes: [sponsoredAdmissionProcess],
};
