// What runs add to the reader's tasks and to a lot's page.
import { productionView, runById, listVisibleRuns } from '../index.ts';
import type { StockParts } from '../../lots/pages/custody-pages.ts';
import { mayMoveMaterialFor, mayConfirmRun } from './permissions.ts';
import { MadeInRunLink } from './recording/run.page.tsx';

export const runsParts: StockParts = {
  async tasks(visit) {
    const { viewer } = visit;
    const { waiting } = visit.words.custody.runs;
    if (!viewer.roles.some((role) => role === 'keeper' || role === 'steward')) return [];
    const { rows } = listVisibleRuns(await visit.read(productionView), viewer, { needsSecond: true }, { limit: 20 });
    return rows
      .filter((run) => mayConfirmRun(visit, run))
      .map((run) => ({
        kind: 'runs',
        urgency: 'normal',
        title: (run.waiting ? waiting.correction : waiting.unusual)({ facility: visit.name(run.facility) }),
        href: `/runs/${run.run}`,
        action: waiting.act,
      }));
  },

  async onLot(visit, { key: lot, madeOf, custodian, amount, transfer }) {
    const isAtFacility = visit.people.party.get(custodian)?.kind === 'facility' && amount !== '0' && transfer === null;
    const links =
      isAtFacility && mayMoveMaterialFor(visit, custodian)
        ? [{ href: `/facilities/${custodian}/runs/new`, text: visit.words.custody.runs.form.title }]
        : [];
    if (madeOf === null) return { links };
    const tables = await visit.read(productionView);
    const [product] = tables.product.scan({ lot });
    const run = product && runById(tables, visit.viewer, product.run);
    return { links, notice: run && MadeInRunLink({ visit, run }) };
  },
};
