// What reports add to Today and to a lot's page.
import type { Instant } from '#kernel';
import type { Task } from '#personal/my-page';
import { markIfAnnulled } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import type { StockParts } from '../lots/custody-pages.ts';
import {
  findBreach,
  listBreaches,
  listConfirmersOf,
  owesExplanation,
  type Breach,
} from '#custody/breaches/breaches.queries.ts';
import { renderWaitingReports } from './lists.tsx';
import { loadBreachSources } from './sources.ts';
import { describeBreach, findRuleOfSale, nameRules } from './wording.ts';

export const breachParts: StockParts = {
  async tasks(visit) {
    if (!visit.actsAs('keeper', 'steward')) return [];
    const { person = '' } = visit.viewer;
    const { breaches: words, corrections } = visit.words.custody;
    const sources = await loadBreachSources(visit);
    const toTask = (breach: Breach, action: string): Task => ({
      kind: 'breaches',
      urgency: 'normal',
      title: describeBreach(sources, breach),
      href: `/breaches/${breach.key}`,
      action,
    });
    const toConfirm = listBreaches(sources, { state: 'waiting' }).rows.filter((row) =>
      listConfirmersOf(visit.people, row).includes(person),
    );
    const own = sources.breaches.breach.list({ where: { enteredBy: person }, order: 'newest' }).rows;
    const toExplain = own.flatMap(({ key }) => (owesExplanation(sources, key) && findBreach(sources, key)) || []);
    return [
      ...toConfirm.map((row) => toTask(row, corrections.check)),
      ...toExplain.map((row) => toTask(row, words.sayWhy)),
    ];
  },

  onLot: async (visit, { key }) => ({ notice: await renderWaitingReports(visit, ({ lot }) => lot === key) }),
};

/** What was booked since then, newest first. The author of a declined report is told of that too. */
export async function listBreachNews(visit: Visit, since: Instant) {
  const { labels, broke } = visit.words.custody.breaches;
  const sources = await loadBreachSources(visit);
  const isNews = ({ state, enteredBy }: Pick<Breach, 'state' | 'enteredBy'>) =>
    state === 'booked' || (state === 'declined' && enteredBy === visit.viewer.person);
  return sources.breaches.breach
    .laterThan('settledAt', since)
    .filter(isNews)
    .toReversed()
    .flatMap(({ key }) => findBreach(sources, key) ?? [])
    .map((breach) => {
      const href = `/breaches/${breach.key}`;
      const { outcome } = breach;
      const broken = breach.lines.flatMap((line) => line.broke);
      const annulled = broken
        .map((rule) => findRuleOfSale(visit, rule, breach.occurredAt))
        .find((one) => one?.isAnnulled);
      const rules = markIfAnnulled(visit.words, annulled, nameRules(visit, broken));
      const detail = outcome === 'breach' ? broke({ rules }) : labels[outcome];
      return { subject: href, href, title: describeBreach(sources, breach), detail, isBreach: outcome === 'breach' };
    });
}
