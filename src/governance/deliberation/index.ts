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

export * from './accept-amendment.ts';
export * from './amendment.ts';
export * from './amendments.queries.ts';
export * from './amendments.view.ts';
export * from './attachment.ts';
export * from './attachments.queries.ts';
export * from './comment.ts';
export * from './comments.queries.ts';
export * from './comments.view.ts';
export * from './contributions.ts';
export * from './generated-titles.ts';
export * from './timeline.ts';
export * from './named-proposals.ts';
export * from './sponsoring.process.ts';
export * from './sponsoring.ts';
export * from './sponsors.view.ts';
export * from './takeover.ts';
export * from './text-diff.ts';
export * from './texts.queries.ts';
export * from './texts.view.ts';

export const deliberationRegistry: Registered = {
  events: [sponsorEvents, contributionEvents, commentEvents, amendmentEvents],
  views: [textsView, sponsorsView, commentsView, amendmentsView],
  processes: [sponsoredAdmissionProcess],
};
