// Pages of materials: lots, offers, requests.
import type { FeaturePages } from '#web/feature-pages.ts';
import { InlineRegistration } from './inline-registration.ts';
import { custodyRoutes } from './capabilities.ts';
import { IntakePages } from './intake.controller.ts';
import { LotPages } from './lot.controller.ts';
import { RequestPages } from './requests.controller.ts';
import { FacilitySupply } from '../../runs/pages/facilities/supplying.ts';
import { StockPages } from './stock.controller.ts';
import { materialsTasks } from './tasks.ts';

export const materialsPages: FeaturePages = {
  routes: [...custodyRoutes, IntakePages, StockPages, LotPages, RequestPages],
  providers: [InlineRegistration, FacilitySupply],
  tasks: materialsTasks,
};
