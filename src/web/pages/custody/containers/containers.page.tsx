// The list of containers, and the link from a packed lot to its container.
import type { ContainerRow } from '#custody/containers/containers.queries.ts';
import { viewerActsFor } from '#custody';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { handlesMaterial } from '../lots/handled-parties.ts';
import { partyAsObject } from '../lots/naming.ts';
import { WaitingList } from '../lots/waiting.tsx';

interface ContainersPageProps {
  readonly visit: Visit;
  readonly rows: readonly (ContainerRow & { readonly lots: number })[];
  readonly next: string | undefined;
}

export function ContainersPage({ visit, rows, next }: ContainersPageProps) {
  const { containers: words } = visit.words.custody;
  return (
    <>
      <Headline
        detail={rows.length === 0 && words.none}
        actions={handlesMaterial(visit) && <ButtonLink href="/containers/new">{words.pack.title}</ButtonLink>}
      >
        <Phrase of={words.heading()} />
      </Headline>
      {rows.length > 0 && (
        <section>
          <List>
            {rows.map(({ key, name, lots, place, location, custodian: by }) => (
              <ListItem
                title={<Phrase of={words.holds({ link: linkTo(visit.to(`/containers/${key}`)), name, count: lots })} />}
                detail={words.stands({ place: place ? location : visit.name(by), holder: partyAsObject(visit, by) })}
              />
            ))}
          </List>
          <Pager visit={visit} next={next} path="/containers" label={words.older} />
        </section>
      )}
    </>
  );
}

export function PackedInContainerNotice({
  visit,
  row: { key, name, offeredTo },
}: {
  readonly visit: Visit;
  readonly row: ContainerRow;
}) {
  const { materials } = visit.words;
  const words = visit.words.custody.containers;
  const href = visit.to(`/containers/${key}`);
  return !visit.isPast && offeredTo !== null && viewerActsFor(visit, offeredTo, 'transfers') ? (
    <WaitingList waiting={[{ title: words.offeredIn({ name }), href, action: materials.waits.answer }]} />
  ) : (
    <p class="quote">
      <Phrase of={words.packedIn({ link: linkTo(href), name })} />
    </p>
  );
}
