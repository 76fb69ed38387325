// Asks the second person to confirm a debt's settlement.
import { settlementsView } from '#custody/paydays/debts/settlements.view.ts';
import { listAskedToConfirm } from '#custody/paydays/debts/who-may.ts';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { holdersIn } from './wording.ts';

export async function settlementTasks(visit: Visit): Promise<Task[]> {
  const { person } = visit.viewer;
  if (person === undefined || !visit.actsAs('keeper', 'steward')) return [];
  const words = visit.words.custody.paydays.debts;
  const { settlement } = await visit.read(settlementsView);
  return [...settlement.scan({ state: 'waiting' })]
    .filter((row) => listAskedToConfirm(row, holdersIn(visit)).includes(person))
    .map(({ key, member }) => ({
      kind: 'debtSettlements',
      urgency: 'normal',
      title: words.task({ name: visit.name(member) }),
      action: words.check,
      href: `/debt-settlements/${key}`,
    }));
}
