// Data that has no page of its own yet, in words that can be read: names for ids, days for instants, lists as tables.
import type { ComponentChildren } from 'preact';
import { isPageOfRows, PROJECTIONS_PATH } from '#http';
import { INSTANT, isUuid, type Quantity } from '#kernel';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';

/** `textRevision` → `Text revision`. */
export const heading = (name: string): string => {
  const words = name.replace(/(?<=[a-z0-9])(?=[A-Z])|-/g, ' ').toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
};

/** What only programs need. */
const isForPrograms = (name: string): boolean =>
  /^(since|cursor|names|position|version|passes)$|(Hash|Root|Revision)$/.test(name);
const MAX_COLUMNS = 6;
const MAX_ROWS = 1_000;
const DEEPEST = 5;

type Fields = Readonly<Record<string, unknown>>;
const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isPlain = (value: unknown): boolean => !isFields(value) && !Array.isArray(value);
const isShown = ([name, value]: readonly [string, unknown]): boolean =>
  !isForPrograms(name) &&
  value !== null &&
  value !== undefined &&
  value !== '' &&
  !(Array.isArray(value) && value.length === 0) &&
  !(isFields(value) && Object.keys(value).length === 0);

const hasQuantity = ({ words }: Visit, fields: Fields): fields is Fields & Quantity =>
  typeof fields['amount'] === 'string' &&
  typeof fields['unit'] === 'string' &&
  Object.hasOwn(words.units, fields['unit']);

/** Joins an amount and its unit code, in the row itself or in its `quantity`: `12 kg`. */
function withUnits(visit: Visit, fields: Fields): Fields {
  const { quantity } = fields;
  if (isFields(quantity) && hasQuantity(visit, quantity))
    return { ...fields, quantity: visit.formatQuantity(quantity) };
  return hasQuantity(visit, fields) ? { ...fields, amount: visit.formatQuantity(fields), unit: undefined } : fields;
}

const isNamelessId = (visit: Visit, value: unknown): boolean =>
  typeof value === 'string' && isUuid(value) && visit.nameOf(value) === undefined;

export function Value({
  visit,
  value,
  depth,
}: {
  readonly visit: Visit;
  readonly value: unknown;
  readonly depth: number;
}): ComponentChildren {
  const {
    words: { readable },
    say,
  } = visit;
  if (typeof value === 'boolean') return value ? readable.yes : readable.no;
  if (typeof value === 'number') return say.number(value);
  if (typeof value === 'string')
    return INSTANT.test(value) ? say.moment(value) : isUuid(value) ? (visit.nameOf(value) ?? value.slice(0, 8)) : value;
  if (depth > DEEPEST) return '…';
  if (Array.isArray(value))
    return value.every(isPlain) ? (
      say.list(value.map((one) => String(Value({ visit, value: one, depth }))))
    ) : (
      <Rows visit={visit} rows={value} depth={depth + 1} />
    );
  return isFields(value) ? <List visit={visit} fields={withUnits(visit, value)} depth={depth + 1} /> : null;
}

function List({ visit, fields, depth }: { readonly visit: Visit; readonly fields: Fields; readonly depth: number }) {
  return (
    <dl class="data">
      {Object.entries(fields)
        .filter(isShown)
        .map(([name, value]) => (
          <div>
            <dt>{heading(name)}</dt>
            <dd>
              <Value visit={visit} value={value} depth={depth} />
            </dd>
          </div>
        ))}
    </dl>
  );
}

function Rows({
  visit,
  rows,
  depth,
}: {
  readonly visit: Visit;
  readonly rows: readonly unknown[];
  readonly depth: number;
}) {
  const fields = rows
    .slice(0, MAX_ROWS)
    .filter(isFields)
    .map((row) => withUnits(visit, row));
  const fitsCell = ([, value]: readonly [string, unknown]): boolean => isPlain(value) && !isNamelessId(visit, value);
  const fitting = [
    ...new Set(
      fields.flatMap((row) =>
        Object.entries(row)
          .filter(isShown)
          .filter(fitsCell)
          .map(([name]) => name),
      ),
    ),
  ]
    .filter((name) => name !== 'key')
    .slice(0, MAX_COLUMNS);
  // In an operator's own projection, every column may be the answer.
  const own = ['key', ...Object.keys(fields[0] ?? {}).filter((name) => name !== 'key' && name !== 'since')];
  const columns = visit.path.startsWith(PROJECTIONS_PATH) ? own : fitting;
  if (fields.length === 0) return <p>{visit.words.readable.nothing}</p>;
  return (
    <div class="wide" tabindex={0} role="region" aria-label={visit.words.readable.data}>
      <table>
        <thead>
          <tr>
            {columns.map((name) => (
              <th scope="col">{heading(name)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {fields.map((row) => (
            <tr>
              {columns.map((name) => (
                <td>
                  <Value visit={visit} value={row[name] ?? ''} depth={depth} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > MAX_ROWS && <p>{visit.words.readable.cut({ shown: MAX_ROWS, all: rows.length })}</p>}
    </div>
  );
}

/** `/proposals/…/disputes` → `Disputes`. */
export function titleOf(path: string): string {
  const parts = path.split('/').filter((part) => part !== '' && !isUuid(part));
  return heading(parts.at(-1) ?? '');
}

export function Readable({ visit, body }: { readonly visit: Visit; readonly body: unknown }) {
  const {
    words: { readable },
    say,
    path,
    query,
  } = visit;
  const { rows, next: cursor } = isFields(body) ? body : {};
  const isPage = Array.isArray(rows);
  const next =
    isPage && typeof cursor === 'string' && `${path}?${new URLSearchParams({ ...query, cursor }).toString()}`;
  const filters = Object.keys(query).filter((name) => !['cursor', 'asOf', 'at'].includes(name));
  return (
    <>
      <h1>
        <b>{titleOf(path)}</b>
      </h1>
      <section>
        {isPage ? <Rows visit={visit} rows={rows} depth={0} /> : <Value visit={visit} value={body} depth={0} />}
        {next && (
          <p>
            <a href={next}>{readable.next}</a>
          </p>
        )}
        {isPageOfRows(body) && body.rows.length > 0 && <SpreadsheetLink visit={visit} list={path} filters={filters} />}
      </section>
      <p class="soft">
        {readable.from({ entry: say.number(visit.position) })} <a href="/docs">{readable.api}</a>
      </p>
    </>
  );
}
