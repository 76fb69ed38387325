// The thread that loads an operator's file once, checks what it exports, and posts that as plain data.
import { stripTypeScriptTypes } from 'node:module';
import { pathToFileURL } from 'node:url';
import { parentPort, workerData } from 'node:worker_threads';
import { describeFault, importOwnCode, type OwnCode, type OwnExport, type OwnFile } from './file.ts';

export type FromDescribing = Pick<OwnFile, 'code' | 'tables' | 'query' | 'events'> | { readonly fault: string };

const COLUMN_TYPE = /^(text|integer|boolean)\??$/;
const QUERY_WORDS = ['cursor', 'limit', 'asOf', 'waitFor'];

const file = workerData as OwnCode;
const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Yields each fault with a text from its line. */
function* findFaults({ tables, on, query }: Partial<OwnExport>): Generator<[fault: string, near: string], void> {
  if (!isObject(tables) || !isObject(on) || !isObject(query))
    return yield ['it must `export default { tables, on, query }`', 'export'];
  for (const [column, type] of Object.values(tables).flatMap((columns) => Object.entries(columns)))
    if (!COLUMN_TYPE.test(type)) yield [`${column} must be text, integer or boolean, with ? to allow null`, column];
  for (const [name, handler] of Object.entries(on))
    if (typeof handler !== 'function' || handler.constructor !== Function)
      yield [`${name} must have a function that is not async`, name];
  const columns = tables[query.table];
  if (!columns) return yield [`query.table must be one of ${Object.keys(tables).join(', ')}`, 'query'];
  if (typeof (query.readKeys ?? false) !== 'boolean') yield ['readKeys must be true or false', 'readKeys'];
  for (const filter of query.filters ?? []) {
    if (!Object.hasOwn(columns, filter)) yield [`the filter ${filter} is no column of ${query.table}`, 'filters'];
    if (QUERY_WORDS.includes(filter)) yield [`every list takes ${filter}, so rename that column`, 'filters'];
  }
}

async function describe(): Promise<FromDescribing> {
  const code = stripTypeScriptTypes(file.code, { sourceUrl: pathToFileURL(file.path).href });
  if (/ from ['"]biolithic['"]/.test(code))
    return { fault: describeFault(file, 'write `import type`: the package has only types', 'biolithic') };
  const exported = Object(await importOwnCode({ ...file, code })) as OwnExport;
  for (const [fault, near] of findFaults(exported)) return { fault: describeFault(file, fault, near) };
  return { code, tables: exported.tables, query: exported.query, events: Object.keys(exported.on) };
}

// Node would print that stripping types is experimental.
process.removeAllListeners('warning');
parentPort?.postMessage(await describe().catch((error: unknown) => ({ fault: describeFault(file, error) })));
