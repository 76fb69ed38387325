// Pages of materials: lots, offers, requests.
import type { Type } from '@nestjs/common';
import { custodyRoutes } from './capabilities.ts';
import { IntakePages } from './intake.controller.ts';
import { LotPages } from './lot.controller.ts';
import { RequestPages } from './requests.controller.ts';
import { StockPages } from './stock.controller.ts';

export const materialsRoutes: readonly Type[] = [...custodyRoutes, IntakePages, StockPages, LotPages, RequestPages];
