import type { ComponentChildren } from 'preact';
import { Folded } from '#web/kit/folded.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { Entry } from './entries.ts';

const MAX_UNFOLDED = 4;

const EntryList = ({ visit, entries }: { readonly visit: Visit; readonly entries: readonly Entry[] }) => (
  <List>
    {entries.map(({ title, href, detail }) =>
      typeof title === 'string' ? (
        <ListItem title={title} href={visit.to(href)} detail={detail} />
      ) : (
        <ListItem title={<Phrase of={title} />} detail={detail} />
      ),
    )}
  </List>
);

/** A card with the first few entries, and the rest folded. Null without entries. */
export function renderEntries(visit: Visit, title: string, entries: readonly Entry[], foot?: ComponentChildren) {
  if (entries.length === 0) return null;
  // A fold would take as much room as the one entry in it.
  const folded = entries.length > MAX_UNFOLDED + 1 ? entries.slice(MAX_UNFOLDED) : [];
  return (
    <Section class="digest" title={title}>
      <EntryList visit={visit} entries={entries.slice(0, entries.length - folded.length)} />
      {folded.length > 0 && (
        <Folded label={visit.words.today.more({ count: folded.length })}>
          <EntryList visit={visit} entries={folded} />
        </Folded>
      )}
      {foot && <p class="foot">{foot}</p>}
    </Section>
  );
}
