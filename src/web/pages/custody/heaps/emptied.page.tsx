// Emptied heaps: what such a heap's page offers, and their list on a place's page.
import type { CustodyTables, LotRow } from '#custody';
import type { EmptiedHeap } from '#custody/heaps';
import { Folded } from '#web/kit/folded.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { Link } from '../lots/custody-pages.ts';
import { formatLotName } from '../lots/naming.ts';
import { listBuyers } from '../recorded-handovers/handover-options.ts';
import { mayMoveMaterialFor } from '../runs/permissions.ts';
import { isSortable, maySort, sortingPath } from '../runs/sorting/sorting.ts';
import { changePath, type ChangeForm } from './change.form.ts';

interface EarlierEntriesProps {
  readonly visit: Visit;
  readonly lot: LotRow;
  readonly possible: readonly ChangeForm[];
}

function listEarlierEntries({ visit, lot, possible }: EarlierEntriesProps): Link[] {
  const { key, material, unit, custodian } = lot;
  const { emptied: words } = visit.words.custody.heaps;
  const load = new URLSearchParams({ material, unit, into: key, earlier: 'yes' });
  const mayRun = visit.people.party.get(custodian)?.kind === 'facility' && mayMoveMaterialFor(visit, custodian);
  return [
    visit.viewer.member && { href: `/yard/take-in?${load}`, text: words.load },
    listBuyers(visit, lot) && { href: `/lots/${key}/sale`, text: words.sale },
    isSortable(visit, lot) && maySort(visit, lot) && { href: sortingPath(key), text: words.sorting },
    mayRun && { href: `/facilities/${custodian}/runs/new?earlier=yes`, text: words.run },
    { href: changePath(key, possible.includes('used') ? 'used' : 'lost'), text: words.writeOff },
    { href: changePath(key, 'taken'), text: words.theft },
  ].flatMap((link) => link || []);
}

export function EarlierEntries(props: EarlierEntriesProps) {
  const { emptied: words } = props.visit.words.custody.heaps;
  return (
    <Section title={words.title}>
      <p>{words.how}</p>
      <List>
        {listEarlierEntries(props).map(({ href, text }) => (
          <ListItem href={href} title={text} />
        ))}
      </List>
    </Section>
  );
}

interface EmptiedHeapsProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly emptied: readonly EmptiedHeap[];
}

export function EmptiedHeaps({ visit, tables, emptied }: EmptiedHeapsProps) {
  const { emptied: words } = visit.words.custody.heaps;
  if (emptied.length === 0) return null;
  return (
    <Folded label={words.list({ count: emptied.length })}>
      <List>
        {emptied.map(({ key, material, emptiedAt }) => (
          <ListItem
            href={`/lots/${key}`}
            title={tables.material.get(material)?.name ?? material}
            detail={`${formatLotName(visit, key)} · ${words.since({ day: visit.say.day(emptiedAt) })}`}
          />
        ))}
      </List>
    </Folded>
  );
}
