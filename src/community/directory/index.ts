import type { Registered } from '#runtime';
import { communityView } from './community.view.ts';
import { erasureEvents } from './erasure.events.ts';

export * from './community.queries.ts';
export * from './community.rows.ts';
export * from './community.view.ts';
export * from './erasure.events.ts';
export * from './member-suspension.ts';
export * from './membership.ts';
export type { ListedPerson, NameIndex, PeopleQuery } from './name-index.service.ts';
export * from './office.ts';
export * from './party-sight.ts';
export * from './party.rows.ts';
export * from './party.ts';
export * from './person.ts';
export * from './private-buyers.ts';
export * from './rejections.ts';
export * from './renaming.ts';
export * from './row-schema.ts';
export * from './second-person.ts';
export * from './viewer.ts';

export const directoryRegistry: Registered = { events: [erasureEvents], views: [communityView] };
