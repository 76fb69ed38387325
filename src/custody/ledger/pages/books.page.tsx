// The page that checks the books: both sides of each account, for all owners together or one by one.
import { ACCOUNTED, INCOMING, sumAccountTerms, type Term } from '../index.ts';
import { maySeeBooksOf, type AccountFilter, type CheckedAccount } from '../ledger.queries.ts';
import { add } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { MaterialPatterns, MaterialSwatch } from '#web/kit/material.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import { buildHref, materialName, LedgerPager, paginate, type LedgerProps } from './links.tsx';

const PAGE_SIZE = 30;

type Books = LedgerProps & { readonly accounts: readonly CheckedAccount[] };

const isUnbalanced = ({ difference }: CheckedAccount): boolean => difference !== '0';

function AccountSide({
  visit,
  accounts,
  title,
  terms,
}: Books & { readonly title: string; readonly terms: readonly Term[] }) {
  // When all owners are summed, their transfers to each other cancel out.
  const isEverybody = accounts.length > 1 && maySeeBooksOf(visit.viewer);
  const shown = isEverybody ? terms.filter((term) => term !== 'received' && term !== 'given') : terms;
  const lines = shown.map((term) => ({
    term,
    sum: accounts.map((account) => sumAccountTerms(account, [term])).reduce(add),
  }));
  return (
    <dl>
      <div>
        <dt>{title}</dt>
        <dd class="n">{formatExactQuantity(visit, lines.map(({ sum }) => sum).reduce(add))}</dd>
      </div>
      {lines
        .filter(({ sum }) => sum.amount !== '0')
        .map(({ term, sum }) => (
          <div>
            <dt>{visit.words.custody.ledger.kinds[term]}</dt>
            <dd class="n">{formatExactQuantity(visit, sum)}</dd>
          </div>
        ))}
    </dl>
  );
}

/** Shows both sides of the accounts for one material and unit. */
function AccountEquation(props: Books) {
  const { visit, custody, accounts } = props;
  const { books, ownedBy, movements } = visit.words.custody.ledger;
  const [first, another] = accounts;
  if (!first) return null;
  const { material, owner } = first;
  const isWrong = accounts.some(isUnbalanced);
  return (
    <section class={isWrong ? 'equation bad' : 'equation'}>
      <header>
        <MaterialSwatch code={material} />
        <div>
          <h2>{materialName(custody, material)}</h2>
          {isWrong && <p class="err">{books.out}</p>}
          {another ? (
            <p>
              <a href={buildHref(visit, '/ledger', { material })}>
                {books.owners({ count: visit.say.number(accounts.length) })}
              </a>
            </p>
          ) : (
            <p>{ownedBy({ name: visit.name(owner) })}</p>
          )}
          <p>
            <a href={buildHref(visit, '/movements', { material, party: another ? undefined : owner })}>
              {movements.title}
            </a>
          </p>
        </div>
      </header>
      <AccountSide {...props} title={books.incoming} terms={INCOMING} />
      <b>{isWrong ? '≠' : '='}</b>
      <AccountSide {...props} title={books.accounted} terms={ACCOUNTED} />
    </section>
  );
}

export function BooksPage({ visit, custody, accounts, filter }: Books & { readonly filter: AccountFilter }) {
  const {
    custody: {
      ledger: { books },
    },
    materials,
  } = visit.words;
  const faultsFirst = [...accounts.filter(isUnbalanced), ...accounts.filter((account) => !isUnbalanced(account))];
  const groups = Map.groupBy(
    faultsFirst,
    ({ material, owner, unit }) => `${filter.material === undefined ? material : owner} ${unit}`,
  );
  const page = paginate(visit, [...groups.values()], PAGE_SIZE);
  return (
    <>
      <MaterialPatterns codes={page.rows.flat().map(({ material }) => material)} />
      <p class="when">{books.title}</p>
      <h1>
        <Phrase of={accounts.length === 0 ? books.none() : accounts.some(isUnbalanced) ? books.no() : books.yes()} />
      </h1>
      <p class="quote ledger-note">
        {books.how}
        {!maySeeBooksOf(visit.viewer) && ` ${books.own}`}
      </p>
      {(filter.material ?? filter.owner) && (
        <p class="foot">
          <a href={visit.to('/ledger')}>{materials.stock.all}</a>
        </p>
      )}
      <div class="lead">
        {page.rows.map((group) => (
          <AccountEquation visit={visit} custody={custody} accounts={group} />
        ))}
      </div>
      <LedgerPager visit={visit} page={page} />
      {accounts.length > 0 && <SpreadsheetLink visit={visit} list="/ledger" filters={['material', 'owner']} />}
    </>
  );
}
