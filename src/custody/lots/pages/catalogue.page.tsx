// The catalogue page: each material, its rules, and its stock for readers who may see it.
import type { Balances, CustodyTables, MaterialRow } from '#custody';
import { protocolsCovering, type GovernanceTables } from '#governance';
import type { Sentence } from '#messages';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { clauseInWords } from '#web/kit/clause.ts';
import { MaterialPatterns, patternFillOf } from '#web/kit/material.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import { mayEditCatalogue } from './inline-registration.ts';
import { UNCLASSIFIED } from './intake.form.ts';
import { MaterialNames } from '../../names/pages/material-names.page.tsx';
import { withoutOutsiders } from './community-stock.ts';
import { inLargeUnits } from './stock.ts';

export interface CataloguePageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly governance: GovernanceTables;
  readonly heading: Sentence;
  readonly rows: readonly MaterialRow[];
  /** Undefined if the reader may not see any balances. */
  readonly balances: Balances | undefined;
  readonly next: string | undefined;
}

function MaterialStockLink({
  visit,
  material,
  balances,
}: {
  readonly visit: Visit;
  readonly material: string;
  readonly balances: Balances;
}) {
  const {
    words: { materials },
    say,
  } = visit;
  const sums = [...balances.balanced, ...balances.unbalanced].filter((one) => one.material === material);
  // Outsiders see only their own lots, which says nothing about the community's stock.
  if (sums.length === 0) return visit.viewer.member ? <p class="soft">{materials.catalogue.none}</p> : null;
  const lots = sums.reduce((all, one) => all + one.lots, 0);
  return (
    <p>
      <a href={visit.to(`/lots?material=${material}`)}>
        {materials.catalogue.sum({
          amounts: say.list(sums.map(({ quantity }) => visit.formatQuantity(inLargeUnits(quantity)))),
          lots: materials.lots({ count: lots, formatted: say.number(lots) }),
        })}
      </a>
    </p>
  );
}

function MaterialRules({
  visit,
  governance,
  material,
}: {
  readonly visit: Visit;
  readonly governance: GovernanceTables;
  readonly material: string;
}) {
  const bindings = protocolsCovering(governance, material, visit.now).filter(({ clauses }) => clauses.length > 0);
  if (bindings.length === 0) return <p class="soft small">{visit.words.materials.catalogue.free}</p>;
  return (
    <>
      {bindings.map(({ protocol, title, clauses }) => (
        <p class="small">
          {clauses.map((clause) => clauseInWords(visit, { ...clause, materials: [material] })).join(' ')}{' '}
          <a href={visit.to(`/protocols/${protocol}`)}>{title}</a>
        </p>
      ))}
    </>
  );
}

export function CataloguePage({ visit, tables, governance, heading, rows, balances, next }: CataloguePageProps) {
  const { catalogue } = visit.words.materials;
  const ours = balances && withoutOutsiders(visit, tables, {}, balances);
  return (
    <>
      <MaterialPatterns codes={rows.map(({ key }) => key)} />
      <h1>
        <Phrase of={heading} />
      </h1>
      {rows.length === 0 && <p class="big">{catalogue.empty}</p>}
      {!visit.isPast && mayEditCatalogue(visit) && (
        <p class="acts">
          <ButtonLink href="/materials/new">{visit.words.materials.intake.newMaterial}</ButtonLink>
        </p>
      )}
      <ul class="stuffs">
        {rows.map(({ key, name, wasteCode, productClass, formerNames }) => (
          <li>
            <svg width="100%" height="72" aria-hidden="true">
              <rect width="100%" height="72" fill={patternFillOf(key)} />
            </svg>
            <h2>{name}</h2>
            {productClass !== UNCLASSIFIED && (
              <p class="soft small">{wasteCode === null ? productClass : catalogue.waste({ code: wasteCode })}</p>
            )}
            {ours && <MaterialStockLink visit={visit} material={key} balances={ours} />}
            <MaterialRules visit={visit} governance={governance} material={key} />
            <MaterialNames visit={visit} tables={tables} row={{ key, name, formerNames }} />
          </li>
        ))}
      </ul>
      <Pager visit={visit} next={next} path="/materials" label={catalogue.next} class="foot" button />
      {rows.length > 0 && <SpreadsheetLink visit={visit} list="/materials" />}
    </>
  );
}
