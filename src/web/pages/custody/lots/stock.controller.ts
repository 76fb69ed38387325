// Routes for the stock and the catalogue.
import { Controller } from '@nestjs/common';
import { findEmptyLotByNumber, materialCustodyView, sumBalances, type CustodyTables } from '#custody';
import { barriersCovering, mandatesView, protocolStatusView } from '#governance';
import { runInSteps, notFound, SeeOther, type Html } from '#http';
import { sortByName } from '#web/kit/order.ts';
import { paginate } from '#web/kit/pager.tsx';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { CataloguePage, MaterialPage, type CatalogueData } from './catalogue.page.tsx';
import { loadFactorsOf } from '../factors/factors.ts';
import { withLaterEntries } from '../ledger/later.page.tsx';
import { parseLotFilters, loadStockList } from './stock.ts';
import { StockPage } from './stock.page.tsx';
import { renderLockedNotice } from '#web/pages/governance/mandates/locked-notice.tsx';

const MATERIALS_PER_PAGE = 20;

async function loadCatalogueData(visit: Visit, tables: CustodyTables): Promise<CatalogueData> {
  const balances = visit.viewer.person === undefined ? undefined : await runInSteps(sumBalances(tables, visit.viewer));
  return { visit, tables, balances, governance: await visit.read(protocolStatusView) };
}

@Controller()
export class StockPages {
  constructor(private readonly pages: Pages) {}

  @Page('lots')
  async lots(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const tables = await visit.read(materialCustodyView);
    const asked = parseLotFilters(visit);
    const list = await loadStockList(visit, tables, asked);
    const emptied =
      asked.search !== undefined && list.rows.length === 0 && findEmptyLotByNumber(tables, visit.viewer, asked.search);
    if (emptied) return new SeeOther(visit.to(`/lots/${emptied.key}`));
    const about = { material: asked.material, party: asked.custodian ?? asked.owner };
    const main = await withLaterEntries(visit, about, StockPage(list, await renderLockedNotice(visit)));
    return this.pages.show(visit, { title: visit.words.materials.title, main });
  }

  /** The dashboard shows who holds the stock, and offers its sources as a download. */
  @Page('flows')
  flows(@Visiting() visit: Visit): SeeOther {
    return new SeeOther(visit.to('/dashboard'));
  }

  @Page('materials')
  async materials(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(materialCustodyView);
    const page = paginate(visit, sortByName(tables.material.scan()), MATERIALS_PER_PAGE);
    const catalogue = CataloguePage({ ...(await loadCatalogueData(visit, tables)), ...page });
    const main = await withLaterEntries(visit, {}, catalogue);
    return this.pages.show(visit, { title: visit.words.materials.catalogue.title, main });
  }

  @Page('materials/:material')
  async material(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(materialCustodyView);
    const code = visit.params['material'] ?? '';
    const row = tables.material.get(code) ?? notFound('material', code);
    const factors = await loadFactorsOf(visit, code);
    const barriers = barriersCovering(await visit.read(mandatesView), code, visit.now);
    const page = MaterialPage({ ...(await loadCatalogueData(visit, tables)), row, factors, barriers });
    const main = await withLaterEntries(visit, { material: code }, page);
    return this.pages.show(visit, { title: row.name, main });
  }
}
