// Lists all parties: outsiders, and the community's own facilities.
import { registrablePartyKinds, type PartyKind, type PartyShown } from '#community';
import { SearchForm, searchQueryOf } from '#web/kit/find.tsx';
import { Field, ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import { currentRepresentativesOf } from './parties.ts';

/** The search box is shown only if there are more parties than this. */
const MAX_WITHOUT_SEARCH = 10;

/** Names the party's representatives, if the reader may see them. */
function describeRepresentatives(
  { words: { parties: words }, say, name, now }: Pick<Visit, 'words' | 'say' | 'name' | 'now'>,
  party: PartyShown,
): string | undefined {
  if (party.standing === 'expelled') return words.expelled;
  if (!party.representatives || party.standing === 'retired') return undefined;
  const names = currentRepresentativesOf(party, now).map(({ person }) => name(person));
  return names.length === 0 ? words.nobodyActs : words.act({ names: say.list(names), count: names.length });
}

function PartyList({ visit, rows }: { readonly visit: Visit; readonly rows: readonly PartyShown[] }) {
  const {
    words: { parties: words },
    say,
    now,
  } = visit;
  const told = { words: visit.words, say, now, name: (id: string) => visit.name(id) };
  return (
    <ul class="news">
      {rows.map((one) => (
        <li>
          <a href={visit.to(`/parties/${one.party}`)}>{one.name}</a>
          <span>
            {[
              one.formerNames.length > 0 && words.formerly({ names: say.list(one.formerNames) }),
              one.kind === 'carrier' && words.carrier,
              describeRepresentatives(told, one),
            ]
              .filter(Boolean)
              .join('. ')}
          </span>
        </li>
      ))}
    </ul>
  );
}

function RegisterPartyForm({ visit }: { readonly visit: Visit }) {
  const {
    words: { parties: words },
    viewer,
  } = visit;
  return (
    <Section title={words.add}>
      <p>{words.addWhy}</p>
      <PostForm action="/parties">
        <Field visit={visit} name="name" label={words.name} publicWhen="always" autocomplete="off" required />
        <Select
          visit={visit}
          name="kind"
          label={words.kind}
          options={registrablePartyKinds(viewer.roles).map((kind) => [kind, words.kinds[kind]] as const)}
        />
        <div class="acts">
          <button class="btn">{words.enter}</button>
        </div>
      </PostForm>
    </Section>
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
  const {
    words: { parties: words, joining, polling },
    people,
    viewer,
    isPast,
  } = visit;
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
  return (
    <>
      <p class="when">
        <a href={visit.to('/members')}>{joining.members.back}</a>
      </p>
      <h1>
        <b>{who}</b> {deal}
      </h1>
      <ErrorSummary visit={visit} labels={{ name: words.name, kind: words.kind }} />
      {(search !== '' || people.party.count() > MAX_WITHOUT_SEARCH) && (
        <SearchForm visit={visit} path="/parties" label={words.search} />
      )}
      <div class={mayAdd ? 'two' : 'lead'}>
        <div>
          {rows.length === 0 && (
            <p class="big">{search === '' ? words.none : polling.search.nobody({ typed: search })}</p>
          )}
          {others.length > 0 && (
            <Section title={words.outside}>
              <PartyList visit={visit} rows={others} />
            </Section>
          )}
          {own.length > 0 && (
            <Section title={words.own}>
              <PartyList visit={visit} rows={own} />
            </Section>
          )}
          {retired.length > 0 && (
            <details open={search !== ''}>
              <summary>{words.retired}</summary>
              <PartyList visit={visit} rows={retired} />
            </details>
          )}
          <Pager visit={visit} next={next} path="/parties" query={{ search: search || undefined }} class="foot" />
          {rows.length > 0 && search === '' && <SpreadsheetLink visit={visit} list="/parties" />}
        </div>
        {mayAdd && <RegisterPartyForm visit={visit} />}
      </div>
    </>
  );
}
