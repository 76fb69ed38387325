// Says on a load's page who brought it, and who was named before.
import { heapsView, isMixed } from '#custody';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { StockParts } from '../lots/custody-pages.ts';
import { broughtView } from '#custody/brought/brought.view.ts';
import { describeLoad } from './amounts.ts';
import { readsCommunity } from '#kernel';

export const broughtParts: StockParts = {
  async onLot(visit, { key: lot }, custody) {
    if (!readsCommunity(visit.viewer)) return {};
    const tables = await visit.read(broughtView);
    const load = tables.load.get(lot);
    if (!load) return {};
    const { lot: words, form } = visit.words.custody.brought;
    const links = visit.actsAs('keeper') ? [{ href: `/lots/${lot}/bringer`, text: form.title }] : [];
    const corrections = tables.correction.list({ where: { lot }, order: 'newest' }).rows;
    if (load.member === null && corrections.length === 0) return { links };
    const broughtBy = isMixed(await visit.read(heapsView), lot) ? words.firstBy : words.by;
    // Printing this page prints the lot's label, which must not name anybody.
    const section = (
      <Section
        class="no-print"
        title={load.member ? broughtBy({ name: visit.nameNotingIfLeft(load.member) }) : words.nobody}
      >
        <List>
          <ListItem title={describeLoad(visit, custody, load)} detail={visit.say.moment(load.at)} />
          {corrections.map(({ former, by, at }) => (
            <ListItem
              title={words.changed({ name: visit.name(by), when: visit.say.moment(at) })}
              detail={former && words.before({ name: visit.name(former) })}
            />
          ))}
        </List>
        {load.member && load.by === visit.viewer.person && !visit.isPast && (
          <p>
            <a href={`/yard/take-in?broughtBy=${load.member}`}>{words.next}</a>
          </p>
        )}
      </Section>
    );
    return { links, section };
  },
};
