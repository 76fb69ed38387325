// The page that checks the books: both sides of each account, for all owners together or one by one.
import {
  ACCOUNTED,
  INCOMING,
  seesBooksOf,
  sumOf,
  type AccountFilter,
  type CheckedAccount,
  type Term,
} from '../index.ts';
import { add } from '#kernel';
import { exactAmount } from '#web/kit/amount.tsx';
import { MaterialPatterns, Swatch } from '#web/kit/material.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import { address, materialName, NextPage, pageOf, type Reader } from './links.tsx';

const ON_A_PAGE = 30;

type Books = Reader & { readonly accounts: readonly CheckedAccount[] };

const isOut = ({ difference }: CheckedAccount): boolean => difference !== '0';

function Side({ visit, accounts, title, terms }: Books & { readonly title: string; readonly terms: readonly Term[] }) {
  // When all owners are summed, their transfers to each other cancel out.
  const isEverybody = accounts.length > 1 && seesBooksOf(visit.viewer);
  const shown = isEverybody ? terms.filter((term) => term !== 'received' && term !== 'given') : terms;
  const lines = shown.map((term) => ({ term, sum: accounts.map((account) => sumOf(account, [term])).reduce(add) }));
  return (
    <dl>
      <div>
        <dt>{title}</dt>
        <dd class="n">{exactAmount(visit, lines.map(({ sum }) => sum).reduce(add))}</dd>
      </div>
      {lines
        .filter(({ sum }) => sum.amount !== '0')
        .map(({ term, sum }) => (
          <div>
            <dt>{visit.words.custody.ledger.kinds[term]}</dt>
            <dd class="n">{exactAmount(visit, sum)}</dd>
          </div>
        ))}
    </dl>
  );
}

/** Shows both sides of the accounts for one material and unit. */
function Equation(props: Books) {
  const { visit, custody, accounts } = props;
  const { books, ownedBy, movements } = visit.words.custody.ledger;
  const [first, another] = accounts;
  if (!first) return null;
  const { material, owner } = first;
  const isWrong = accounts.some(isOut);
  return (
    <section class={isWrong ? 'equation bad' : 'equation'}>
      <header>
        <Swatch code={material} />
        <div>
          <h2>{materialName(custody, material)}</h2>
          {isWrong && <p class="err">{books.out}</p>}
          {another ? (
            <p>
              <a href={address(visit, '/ledger', { material })}>{books.owners(visit.say.number(accounts.length))}</a>
            </p>
          ) : (
            <p>{ownedBy(visit.name(owner))}</p>
          )}
          <p>
            <a href={address(visit, '/movements', { material, party: another ? undefined : owner })}>
              {movements.title}
            </a>
          </p>
        </div>
      </header>
      <Side {...props} title={books.incoming} terms={INCOMING} />
      <b>{isWrong ? '≠' : '='}</b>
      <Side {...props} title={books.accounted} terms={ACCOUNTED} />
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
  const faultsFirst = [...accounts.filter(isOut), ...accounts.filter((account) => !isOut(account))];
  const groups = Map.groupBy(
    faultsFirst,
    ({ material, owner, unit }) => `${filter.material === undefined ? material : owner} ${unit}`,
  );
  const page = pageOf(visit, [...groups.values()], ON_A_PAGE);
  return (
    <>
      <MaterialPatterns codes={page.rows.flat().map(({ material }) => material)} />
      <p class="when">{books.title}</p>
      <h1>
        <Phrase of={accounts.length === 0 ? books.none() : accounts.some(isOut) ? books.no() : books.yes()} />
      </h1>
      <p class="quote ledger-note">
        {books.how}
        {!seesBooksOf(visit.viewer) && ` ${books.own}`}
      </p>
      {(filter.material ?? filter.owner) && (
        <p class="foot">
          <a href={visit.to('/ledger')}>{materials.stock.all}</a>
        </p>
      )}
      <div class="lead">
        {page.rows.map((group) => (
          <Equation visit={visit} custody={custody} accounts={group} />
        ))}
      </div>
      <NextPage visit={visit} page={page} />
      {accounts.length > 0 && <SpreadsheetLink visit={visit} list="/ledger" filters={['material', 'owner']} />}
    </>
  );
}
