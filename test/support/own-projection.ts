// Files for `--projection`.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** A row for each load. `first` is the handler's first statement, on line 6, and `top` is on line 1. */
export const loadsProjection = ({ first = '', top = '', event = 'custody.lot-registered.v1' } = {}): string => `${top}
const tables = { loads: { material: 'text', unit: 'text', amount: 'integer', heavy: 'boolean', by: 'text' } } as const;
export default {
  tables,
  on: { '${event}'({ actor: by, data: { lot, material, quantity } }, { loads }) {
    ${first}
    const amount: number = Math.round(Number(quantity.amount));
    loads.put(lot, { material, unit: quantity.unit, amount, heavy: amount > 50, by });
  } },
  query: { table: 'loads', filters: ['material', 'amount', 'heavy'] },
};
`;

/** @returns the flag that names the files */
export function writeProjections(directory: string, files: Readonly<Record<string, string>>): string[] {
  for (const [name, code] of Object.entries(files)) writeFileSync(join(directory, name), code);
  const paths = Object.keys(files).map((name) => join(directory, name));
  return ['--projection', paths.join()];
}
