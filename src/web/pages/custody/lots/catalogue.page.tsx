// The catalogue, and a material's page with the protocols and barriers that cover it.
import type { Balances, CustodyTables, MaterialRow } from '#custody';
import { clearanceOf } from '#defence/defence-log';
import { protocolsCovering, type GovernanceTables, type StandingBarrier } from '#governance';
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { clauseInWords } from '#web/kit/clause.ts';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { MaterialPatterns, MaterialSwatch } from '#web/kit/material.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import { WhatChanged } from '#web/kit/two-days.tsx';
import type { Visit } from '#web/visit.ts';
import type { Factor } from '#custody/factors';
import { describeFactor, NEW_FACTOR } from '../factors/factors.ts';
import { MaterialNames } from '../names/material-names.page.tsx';
import { mayEditCatalogue } from './inline-registration.ts';
import { UNCLASSIFIED } from './intake.form.ts';
import { inLargeUnits } from './stock.ts';
import { readsCommunity } from '#kernel';

export interface CatalogueData {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly governance: GovernanceTables;
  /** Undefined if the reader may not see any balances. */
  readonly balances: Balances | undefined;
}

/** For example, `251 t in 36 lots`. Undefined if the reader sees no lot of the material. */
function describeStockOf({ visit, balances }: CatalogueData, material: string): string | undefined {
  const { materials } = visit.words;
  const sums = balances
    ? [...balances.balanced, ...balances.unbalanced].filter((one) => one.material === material)
    : [];
  if (sums.length === 0) return undefined;
  const lots = sums.reduce((all, one) => all + one.lots, 0);
  return materials.catalogue.sum({
    amounts: visit.say.list(sums.map(({ quantity }) => visit.formatQuantity(inLargeUnits(quantity)))),
    lots: materials.lots({ count: lots, formatted: visit.say.number(lots) }),
  });
}

const protocolsOn = ({ visit, governance }: CatalogueData, material: string) =>
  protocolsCovering(governance, material, visit.now).filter(({ clauses }) => clauses.length > 0);

export function CataloguePage({ rows, next, ...props }: CatalogueData & Page<MaterialRow>) {
  const { visit, tables } = props;
  const { catalogue, intake } = visit.words.materials;
  const summarise = (material: string): string =>
    [describeStockOf(props, material), ...protocolsOn(props, material).map(({ title }) => title)]
      .filter(Boolean)
      .join(' · ');
  const actions = (
    <>
      {!visit.isPast && mayEditCatalogue(visit) && <ButtonLink href="/materials/new">{intake.newMaterial}</ButtonLink>}
      <More visit={visit}>{rows.length > 0 && <SpreadsheetLink visit={visit} list="/materials" />}</More>
    </>
  );
  return (
    <>
      <Headline detail={rows.length === 0 && catalogue.empty} actions={actions}>
        <Phrase of={catalogue.heading({ count: tables.material.count() })} />
      </Headline>
      {rows.length > 0 && (
        <section>
          <MaterialPatterns codes={rows.map(({ key }) => key)} />
          <List>
            {rows.map(({ key, name }) => (
              <ListItem href={visit.to(`/materials/${key}`)} title={name} detail={summarise(key)}>
                <MaterialSwatch code={key} />
              </ListItem>
            ))}
          </List>
          <Pager visit={visit} next={next} label={catalogue.next} />
        </section>
      )}
    </>
  );
}

type MaterialData = CatalogueData & {
  readonly row: MaterialRow;
  readonly factors: readonly Factor[];
  readonly barriers: readonly StandingBarrier[];
};

export function MaterialPage({ row, factors, barriers, ...props }: MaterialData) {
  const { visit, tables } = props;
  const { key, name, wasteCode, productClass } = row;
  const { catalogue, rules, stock } = visit.words.materials;
  const inStock = describeStockOf(props, key);
  const bindings = protocolsOn(props, key);
  const facts = [
    // Outsiders see only their own lots, which says nothing about the community's stock.
    inStock ?? (readsCommunity(visit.viewer) && catalogue.none),
    wasteCode === null ? productClass !== UNCLASSIFIED && productClass : catalogue.waste({ code: wasteCode }),
    bindings.length + barriers.length === 0 && catalogue.free,
  ];
  // Only stewards rename a material that a protocol names.
  const isNamed = bindings.some(({ clauses }) => clauses.some(({ materials }) => typeof materials !== 'string'));
  const mayRename = isNamed ? visit.viewer.roles.includes('steward') : mayEditCatalogue(visit);
  const seesTotals = clearanceOf(visit.viewer).totals;
  const actions = (
    <>
      {inStock && <ButtonLink href={visit.to(`/lots?material=${key}`)}>{catalogue.see}</ButtonLink>}
      {seesTotals && <WhatChanged visit={visit} material={key} />}
      {seesTotals && (
        <ButtonLink variant="secondary" href={visit.to(`/dashboard?material=${key}`)}>
          {visit.words.dashboards.page.ofMaterial}
        </ButtonLink>
      )}
      <More visit={visit}>
        {!visit.isPast && mayRename && (
          <a href={`/materials/${key}/name`}>{visit.words.custody.names.material.title}</a>
        )}
        {visit.actsAs('steward') && (
          <a href={`/materials/${key}/carbon-factor${factors.length > 0 ? `?factor=${NEW_FACTOR}` : ''}`}>
            {visit.words.custody.factors.form.title}
          </a>
        )}
      </More>
    </>
  );
  return (
    <>
      <p class="when">
        <a href={visit.to('/materials')}>{stock.catalogue}</a>
      </p>
      <Headline detail={facts.filter(Boolean).join(' · ')} actions={actions}>
        <b>{name}</b>
      </Headline>
      <MaterialNames visit={visit} tables={tables} row={row} />
      {factors.map((factor) => (
        <p class="soft">{describeFactor(visit, factor)}</p>
      ))}
      {bindings.length + barriers.length > 0 && (
        <Section class="lead" title={rules.title}>
          <List>
            {barriers.map(({ barrier, title, until }) => (
              <ListItem
                href={visit.to(`/barriers/${barrier}`)}
                title={rules.barrier({ title, until: visit.say.end.dayAndTime(until) })}
              />
            ))}
            {bindings.map(({ protocol, title, clauses }) => (
              <ListItem
                href={visit.to(`/protocols/${protocol}`)}
                title={title}
                detail={clauses.map((clause) => clauseInWords(visit, { ...clause, materials: [key] })).join(' ')}
              />
            ))}
          </List>
        </Section>
      )}
    </>
  );
}
