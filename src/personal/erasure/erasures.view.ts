// A view of each person's erasure status.
import type { ErasureEvent, MembershipEvent } from '#community';
import { instantOf, type Recorded } from '#kernel';
import { temporal, view, type RowsOf } from '#runtime';

const tables = {
  /** Keyed by person. `state` is requested, dropped or erased. `by` and `at` describe the latest step. */
  erasure: temporal({ state: 'text', by: 'text', at: 'instant' }, [['state']]),
};

type Rows = RowsOf<typeof tables>;

const setErasureState =
  (state: string) =>
  ({ data: { person, by }, time }: Recorded<ErasureEvent>, { erasure }: Rows): void => {
    const row = { state, by, at: instantOf(time) };
    if (erasure.current(person)) erasure.change(person, row);
    else erasure.open(person, row);
  };

function clearErasure({ data: { person } }: Recorded<MembershipEvent>, { erasure }: Rows): void {
  if (erasure.current(person)) erasure.close(person);
}

export const erasuresView = view<ErasureEvent | MembershipEvent>()({
  name: 'erasures',
  version: 1,
  tables,
  project: {
    ErasureRequested: setErasureState('requested'),
    ErasureRequestDropped: setErasureState('dropped'),
    PersonErased: setErasureState('erased'),
    MembershipApplied: clearErasure,
    RefusalAppealed: clearErasure,
    MemberAdmitted: clearErasure,
  },
});
