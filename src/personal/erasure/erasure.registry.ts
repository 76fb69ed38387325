// What worker threads need for erasing a person’s name and personal texts.
import { erasureEvents } from '#community';
import type { Registered } from '#runtime';
import { erasuresView } from './erasures.view.ts';

export const erasureRegistry: Registered = {
  events: [erasureEvents],
  views: [erasuresView],
  processes: [],
  inquiries: [],
};
