import { Global, Module } from '@nestjs/common';
import { countRefusalsByRule, defenceLogView } from '#defence/defence-log';
import { RefusalCounts } from '#governance/proposals/protocol.controller.ts';
import { featureModule, Views } from '#http';
import { DashboardsController } from './dashboards.controller.ts';
import { clearanceOf } from './index.ts';

const createRefusalCounts = (views: Views): RefusalCounts => ({
  async read(viewer, position) {
    if (!clearanceOf(viewer).totals) return undefined;
    return countRefusalsByRule((await views.read(defenceLogView, { asOf: position, waitFor: position })).tables);
  },
});

/** Global, because `GET /protocols` injects `RefusalCounts`, and governance may not import a later area. */
@Global()
@Module(
  featureModule({
    controllers: [DashboardsController],
    providers: [{ provide: RefusalCounts, inject: [Views], useFactory: createRefusalCounts }],
  }),
)
export class DashboardsModule {}
