// An ordinary view that holds the open obligations of all processes.
import { instantOf, type Event, type Recorded } from '#kernel';
import { obligationChangesOf, type Obligation, type Process } from '../process.ts';
import { json, temporal, type ReaderOf, type RowsOf, type View } from '../view.ts';
import { hash53 } from './columns.ts';

export const OBLIGATIONS = 'obligations';

const tables = {
  owed: temporal(
    { process: 'text', owedKey: 'text', due: 'instant', openedAt: 'integer', data: json<Obligation['data']>() },
    [['process']],
    { ordered: ['due'] },
  ),
};

export type ObligationsTables = typeof tables;
export type ObligationsView = View<ObligationsTables>;

const obligationKeyOf = (process: string, key: string): string => `${process}\u001f${key}`;

/** Builds the view of open obligations. Its version is derived from the processes' versions. */
export function obligationsView(processes: readonly Process[]): ObligationsView {
  const byType = new Map<string, Process[]>();
  for (const process of processes) {
    for (const type of new Set([...Object.keys(process.opens), ...Object.keys(process.discharges)])) {
      byType.set(type, [...(byType.get(type) ?? []), process]);
    }
  }
  const createEventHandler =
    (concerned: readonly Process[]) =>
    (event: Recorded<Event>, { owed }: RowsOf<ObligationsTables>) => {
      for (const process of concerned) {
        const { discharged, opened } = obligationChangesOf(process, event);
        for (const key of discharged)
          if (owed.current(obligationKeyOf(process.name, key))) owed.close(obligationKeyOf(process.name, key));
        for (const { key, due, data } of opened) {
          if (owed.current(obligationKeyOf(process.name, key))) owed.close(obligationKeyOf(process.name, key));
          owed.open(obligationKeyOf(process.name, key), {
            process: process.name,
            owedKey: key,
            due: due ?? instantOf(event.time),
            openedAt: event.position,
            data: data ?? null,
          });
        }
      }
    };
  const project = Object.fromEntries([...byType].map(([type, concerned]) => [type, createEventHandler(concerned)]));
  return { name: OBLIGATIONS, version: deriveViewVersion(processes), tables, project };
}

/** Adding or changing a process changes the view's version, which causes a rebuild. */
function deriveViewVersion(processes: readonly Process[]): number {
  const versions = processes.map(({ name, version, opens, discharges }) => [
    name,
    version,
    Object.keys(opens),
    Object.keys(discharges),
  ]);
  return 1 + (hash53(JSON.stringify(versions)) % 1_000_000_000);
}

/** Lists the open obligations in the form that the runner uses. */
export function* listOpenObligations({ owed }: ReaderOf<ObligationsTables>) {
  for (const { process, owedKey, openedAt, due, data } of owed.scan())
    yield { process, key: owedKey, openedAt, due, data };
}
