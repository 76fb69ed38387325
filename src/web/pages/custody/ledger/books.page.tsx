// The page that checks the books: both sides of each account, for all owners together or one by one.
import { paginate } from '#web/kit/pager.tsx';
import {
  ACCOUNTED,
  INCOMING,
  materialKey,
  quantityInUnit,
  sumAccountTerms,
  type MaterialFigures,
  type Term,
} from '#custody/ledger';
import { maySeeBooksOf, type AccountFilter, type CheckedAccount } from '#custody/ledger/ledger.queries.ts';
import { add, subtract, readsCommunity } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { sortByName } from '#web/kit/order.ts';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import { buildHref, materialName, LedgerPager, type LedgerProps } from './links.tsx';
import { inLargeUnits } from '../lots/stock.ts';
import { nameLosses } from '../trade/in-figures.tsx';
import { accountKey } from '#custody/ledger/equation.ts';
import type { SalesTables } from '#custody';
import { isOutsider } from '#web/kit/members.ts';

const PAGE_SIZE = 20;

interface Books extends LedgerProps {
  readonly accounts: readonly CheckedAccount[];
  readonly sales: SalesTables;
  /** The community's figures by `materialKey`, if the page adds up all owners. */
  readonly figures: ReadonlyMap<string, MaterialFigures> | undefined;
}

const isUnbalanced = ({ difference }: CheckedAccount): boolean => difference !== '0';

/**
 * All owners together are the community, its facilities and its members, as on the dashboard. What they give each other
 * cancels out, which leaves their trade with outsiders.
 */
function sumSide({ visit, accounts, sales, figures }: Books, terms: readonly Term[]) {
  const { kinds, books } = visit.words.custody.ledger;
  const { measures } = visit.words.dashboards;
  const [{ material = '', owner = '', unit = 'KGM' } = {}] = accounts;
  const counted = figures ? accounts.filter((one) => !isOutsider(visit, one.owner)) : accounts;
  const sumOf = (term: Term) => counted.map((one) => sumAccountTerms(one, [term])).reduce(add, quantityInUnit(unit));
  function lineOf(term: Term) {
    if (figures && (term === 'received' || term === 'given')) {
      const measure = term === 'given' ? 'passedOn' : term;
      return {
        label: measures[measure],
        sum: quantityInUnit(unit, figures.get(materialKey({ material, unit }))?.[measure]),
      };
    }
    const sum = sumOf(term);
    const shortfalls = counted.flatMap((one) => sales.shortfall.get(accountKey({ ...one, quantity: sum })) ?? []);
    if (term === 'lost') return { label: nameLosses(visit, shortfalls, [sum], kinds.lost), sum };
    // What we have sold stays on its buyer's account, but to a member it is no longer in stock.
    const isSold = term === 'held' && !figures && readsCommunity(visit.viewer) && isOutsider(visit, owner);
    return { label: isSold ? books.ownedOutside : term === 'taken' ? measures.stolen : kinds[term], sum };
  }
  const opening = counted.map((one) => quantityInUnit(unit, one.openingStock)).reduce(add, quantityInUnit(unit));
  const finds = [
    { label: measures.openingStock, sum: opening },
    { label: kinds.found, sum: subtract(sumOf('found'), opening) },
  ];
  const lines = terms.flatMap((term) => (term === 'found' ? finds : lineOf(term)));
  return { lines, total: lines.map(({ sum }) => sum).reduce(add) };
}

function AccountSide({ title, terms, ...books }: Books & { readonly title: string; readonly terms: readonly Term[] }) {
  const { visit } = books;
  const { lines, total } = sumSide(books, terms);
  return (
    <dl>
      <div>
        <dt>{title}</dt>
        <dd class="n">{formatExactQuantity(visit, total)}</dd>
      </div>
      {lines
        .filter(({ sum }) => sum.amount !== '0')
        .map(({ label, sum }) => (
          <div>
            <dt>{label}</dt>
            <dd class="n">{formatExactQuantity(visit, sum)}</dd>
          </div>
        ))}
    </dl>
  );
}

/** One line for a material and unit. It opens to both sides of the accounts, whose figures must be exact to add up. */
function AccountEquation({ isByOwner, ...props }: Books & { readonly isByOwner: boolean }) {
  const { visit, custody, accounts } = props;
  const { books, ownedBy, movements } = visit.words.custody.ledger;
  const [first, another] = accounts;
  if (!first) return null;
  const { material, owner } = first;
  const isWrong = accounts.some(isUnbalanced);
  const owners = ownedBy({ name: visit.name(owner) });
  return (
    <details class="account" open={isWrong}>
      <summary>
        {isByOwner ? owners : materialName(custody, material)}{' '}
        <span>{visit.formatQuantity(inLargeUnits(sumSide(props, INCOMING).total))}</span>
      </summary>
      {isWrong && <p class="err">{books.out}</p>}
      <div class="equation">
        <AccountSide {...props} title={books.incoming} terms={INCOMING} />
        <b class={isWrong ? 'err' : undefined}>{isWrong ? '≠' : '='}</b>
        <AccountSide {...props} title={books.accounted} terms={ACCOUNTED} />
      </div>
      <p class="foot">
        {another || (props.figures && isOutsider(visit, owner)) ? (
          <a href={buildHref(visit, '/ledger', { material })}>{books.owners}</a>
        ) : (
          !isByOwner && <span>{owners}</span>
        )}
        <a href={buildHref(visit, '/movements', { material, party: another ? undefined : owner })}>{movements.title}</a>
      </p>
    </details>
  );
}

export function BooksPage({ accounts, filter, ...props }: Books & { readonly filter: AccountFilter }) {
  const { visit, custody } = props;
  const { ledger, reports } = visit.words.custody;
  const { books } = ledger;
  const isByOwner = filter.material !== undefined;
  const byName = sortByName(accounts.map((one) => ({ ...one, name: materialName(custody, one.material) })));
  const faultsFirst = [...byName.filter(isUnbalanced), ...byName.filter((account) => !isUnbalanced(account))];
  const groups = Map.groupBy(faultsFirst, ({ material, owner, unit }) => `${isByOwner ? owner : material} ${unit}`);
  const page = paginate(visit, [...groups.values()], PAGE_SIZE);
  const hasAccounts = accounts.length > 0;
  const movements = buildHref(visit, '/movements', { material: filter.material, party: filter.owner });
  const actions = (
    <>
      {hasAccounts && <ButtonLink href={movements}>{books.movements}</ButtonLink>}
      <More visit={visit}>
        {(filter.material ?? filter.owner) && <a href={visit.to('/ledger')}>{visit.words.materials.stock.all}</a>}
        <a href={visit.to('/reports')}>{reports.title}</a>
        {hasAccounts && <SpreadsheetLink visit={visit} list="/ledger" filters={['material', 'owner']} />}
      </More>
    </>
  );
  return (
    <>
      <Headline detail={maySeeBooksOf(visit.viewer) ? hasAccounts && books.how : books.own} actions={actions}>
        <Phrase of={hasAccounts ? (accounts.some(isUnbalanced) ? books.no() : books.yes()) : books.none()} />
      </Headline>
      {hasAccounts && (
        <Section
          title={
            filter.material === undefined
              ? books.incoming
              : `${books.incoming}: ${materialName(custody, filter.material)}`
          }
        >
          {page.rows.map((group) => (
            <AccountEquation {...props} accounts={group} isByOwner={isByOwner} />
          ))}
          <LedgerPager visit={visit} page={page} />
        </Section>
      )}
    </>
  );
}
