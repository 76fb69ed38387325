// The forms that narrow a list of lots or movements.
import type { CustodyTables, LotSearch } from '#custody';
import { AsOfField } from '#web/kit/as-of-field.tsx';
import { sortByName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';
import { partyAsObject } from './naming.ts';

interface SelectProps {
  readonly visit: Visit;
  readonly chosen: string | undefined;
}

interface FilterProps {
  readonly name: string;
  readonly label: string;
  /** The first option, which turns the filter off. */
  readonly all: string;
  readonly options: readonly (readonly [value: string, text: string])[];
  readonly chosen: string | undefined;
}

const FilterSelect = ({ name, label, all, options, chosen }: FilterProps) => (
  <div class="field">
    <label for={name}>{label}</label>
    <select class="f" id={name} name={name}>
      <option value="">{all}</option>
      {options.map(([value, text]) => (
        <option value={value} selected={value === chosen}>
          {text}
        </option>
      ))}
    </select>
  </div>
);

export function MaterialFilter({ visit, tables, chosen }: SelectProps & { readonly tables: CustodyTables }) {
  const { material, any } = visit.words.materials.stock;
  const options = sortByName(tables.material.scan()).map(({ key, name }) => [key, name] as const);
  return <FilterSelect name="material" label={material} all={any} chosen={chosen} options={options} />;
}

interface PartyFilterProps extends SelectProps, Pick<FilterProps, 'name' | 'label'> {
  readonly only?: (party: string) => boolean;
}

/** Offers the community, the reader, the registered parties and the current choice. */
export function PartyFilter({ visit, only = () => true, ...select }: PartyFilterProps) {
  const { people, community, viewer, words } = visit;
  const parties = sortByName(people.party.scan()).map(({ key }) => key);
  const ids = [community?.community, viewer.person, ...parties, select.chosen].filter((id) => id !== undefined);
  const options = [...new Set(ids)]
    .filter((id) => only(id) || id === select.chosen)
    .map((id) => [id, partyAsObject(visit, id)] as const);
  return <FilterSelect {...select} all={words.materials.stock.anybody} options={options} />;
}

export function StockSearchForm({
  visit,
  tables,
  asked: { search, material, custodian, owner },
}: {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly asked: LotSearch;
}) {
  const { stock: words } = visit.words.materials;
  return (
    <form class="sift" action="/lots" role="search">
      <AsOfField visit={visit} />
      <input
        class="f"
        name="search"
        type="search"
        value={search}
        aria-label={words.search}
        placeholder={words.searchHint}
      />
      <button class="btn line">{words.find}</button>
      <details open={(material ?? custodian ?? owner) !== undefined}>
        <summary>{words.filter}</summary>
        <div class="filters">
          <MaterialFilter visit={visit} tables={tables} chosen={material} />
          <PartyFilter visit={visit} name="custodian" label={words.holder} chosen={custodian} />
          <PartyFilter visit={visit} name="owner" label={words.owner} chosen={owner} />
          <button class="btn line">{words.apply}</button>
        </div>
      </details>
    </form>
  );
}
