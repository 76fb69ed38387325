// The event types and views for deliberating on a proposal before it is frozen.
import { amendmentEvents } from './amendment.ts';
import { amendmentsView } from './amendments.view.ts';
import { commentEvents } from './comment.ts';
import { commentsView } from './comments.view.ts';
import { contributionEvents } from './contributions.ts';
import { sponsorEvents } from './sponsoring.ts';
import { sponsorsView } from './sponsors.view.ts';
import { textsView } from './texts.view.ts';

export const deliberationEvents = [sponsorEvents, contributionEvents, commentEvents, amendmentEvents] as const;

export const deliberationViews = [textsView, sponsorsView, commentsView, amendmentsView] as const;
