// The route of the list of CO₂e factors.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { materialCustodyView } from '#custody';
import type { Html } from '#http';
import { sortByName } from '#web/kit/order.ts';
import { paginate } from '#web/kit/pager.tsx';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { FactorsPage } from './factors.page.tsx';
import { loadFactorsOf, unitsOf } from './factors.ts';

const MATERIALS_PER_PAGE = 50;

@Controller()
export class FactorPages {
  constructor(private readonly pages: Pages) {}

  @Page('carbon-factors')
  async list(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const tables = await visit.read(materialCustodyView);
    const { rows, next } = paginate(visit, sortByName(tables.material.scan()), MATERIALS_PER_PAGE);
    const lines = await Promise.all(
      rows.map(async ({ key: material, name }) => {
        const factors = await loadFactorsOf(visit, material);
        const units = unitsOf(tables, material, factors);
        return units.map((unit) => ({ material, name, unit, factors: factors.filter((one) => one.unit === unit) }));
      }),
    );
    const main = FactorsPage({ visit, lines: lines.flat(), next });
    return this.pages.show(visit, { title: visit.words.custody.factors.title, main });
  }
}
