// Lists the outside parties. The community's own facilities, and parties entered by mistake, are folded away.
import { registrablePartyKinds, isActiveParty, publicityOf, type PartyKind, type PartyShown } from '#community';
import { readsCommunity } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { SearchForm, searchQueryOf } from '#web/kit/find.tsx';
import { Field, ErrorSummary, PostForm, Radios } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem, Badge } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { NameQuestion } from '#web/kit/name-question.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import { currentRepresentativesOf } from './parties.ts';

/** The search box is shown only if there are more parties than this. */
const MAX_WITHOUT_SEARCH = 10;

/** Names the party's representatives, if the reader may see them. */
function describeRepresentatives(visit: Visit, party: PartyShown): string | undefined {
  if (!party.representatives || !isActiveParty(party)) return undefined;
  const { parties: words } = visit.words;
  const names = currentRepresentativesOf(party, visit.now).map(({ person }) => visit.name(person));
  return names.length === 0 ? words.nobodyActs : words.act({ names: visit.say.list(names), count: names.length });
}

function PartyItem({ visit, party }: { readonly visit: Visit; readonly party: PartyShown }) {
  const { parties: words } = visit.words;
  const { name, kind, standing, formerNames } = party;
  const detail = [
    formerNames.length > 0 && words.formerly({ names: visit.say.list(formerNames) }),
    kind === 'carrier' && words.carrier,
    describeRepresentatives(visit, party),
  ];
  return (
    <ListItem title={name} href={visit.to(`/parties/${party.party}`)} detail={detail.filter(Boolean).join('. ')}>
      {standing === 'allied' && <Badge tone="good">{words.allied}</Badge>}
      {standing === 'expelled' && <Badge tone="alarm">{words.expelled}</Badge>}
    </ListItem>
  );
}

const PartyList = ({ visit, rows }: { readonly visit: Visit; readonly rows: readonly PartyShown[] }) => (
  <List>
    {rows.map((party) => (
      <PartyItem visit={visit} party={party} />
    ))}
  </List>
);

export function AddPartyPage({ visit }: { readonly visit: Visit }) {
  const { parties: words, form } = visit.words;
  const kinds = registrablePartyKinds(visit.viewer.roles).filter((kind) => kind !== 'facility');
  return (
    <div class="slim">
      <Headline detail={words.addWhy}>
        <b>{words.add}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ name: words.name, kind: words.kind }} />
      <PostForm action="/parties">
        <Field visit={visit} name="name" label={words.name} publicWhen="party" autocomplete="off" required />
        <NameQuestion visit={visit} />
        {kinds.length > 1 ? (
          <Radios
            visit={visit}
            name="kind"
            label={words.kind}
            value="external"
            options={kinds.map((kind) => [kind, words.kinds[kind]] as const)}
          />
        ) : (
          <input type="hidden" name="kind" value="external" />
        )}
        <div class="acts">
          <button class="btn">{words.enter}</button>
          <a href="/parties">{form.cancel}</a>
        </div>
      </PostForm>
    </div>
  );
}

export function PartiesPage({
  visit,
  rows,
  next,
}: {
  readonly visit: Visit;
  readonly rows: readonly PartyShown[];
  readonly next: string | undefined;
}) {
  const { people, viewer, isPast } = visit;
  const { parties: words, polling } = visit.words;
  const mayAdd = registrablePartyKinds(viewer.roles).length > 0 && !isPast;
  const search = searchQueryOf(visit);
  const countUnretiredParties = (kind: PartyKind): number =>
    people.party.count({ kind }) - people.party.count({ kind, standing: 'retired' });
  const {
    own = [],
    others = [],
    retired = [],
  } = Object.groupBy(rows, ({ kind, standing }) =>
    standing === 'retired' ? 'retired' : kind === 'facility' ? 'own' : 'others',
  );
  const [who, deal] = words.headline({ count: countUnretiredParties('external') + countUnretiredParties('carrier') });
  const actions = (mayAdd || rows.length > 0) && (
    <>
      {mayAdd && <ButtonLink href="/parties/new">{words.add}</ButtonLink>}
      <More visit={visit}>{rows.length > 0 && <SpreadsheetLink visit={visit} list="/parties" />}</More>
    </>
  );
  const folds = [
    [words.own, own],
    [words.retired, retired],
  ] as const;
  const hasSearch =
    search !== '' || people.party.count() - people.party.count({ kind: 'facility' }) > MAX_WITHOUT_SEARCH;
  return (
    <>
      {readsCommunity(viewer) || publicityOf(visit.community).names ? (
        <Headline detail={search === '' && others.length === 0 && words.none} actions={actions}>
          <b>{who}</b> {deal}
        </Headline>
      ) : (
        <Headline detail={words.onlySome} actions={actions}>
          <b>{words.title}</b>
        </Headline>
      )}
      {(hasSearch || others.length > 0) && (
        <section>
          {hasSearch && <SearchForm visit={visit} path="/parties" label={words.search} />}
          {rows.length === 0 && <p role="status">{polling.search.nobody({ typed: search })}</p>}
          {others.length > 0 && <PartyList visit={visit} rows={others} />}
        </section>
      )}
      {folds.map(
        ([title, listed]) =>
          listed.length > 0 && (
            <section class="fold">
              <details open={search !== ''}>
                <summary>{title}</summary>
                <PartyList visit={visit} rows={listed} />
              </details>
            </section>
          ),
      )}
      <Pager visit={visit} next={next} path="/parties" query={{ search: search || undefined }} class="foot" />
    </>
  );
}
